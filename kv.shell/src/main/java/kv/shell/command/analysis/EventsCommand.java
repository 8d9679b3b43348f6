package kv.shell.command.analysis;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import kv.client.events.Timeline;
import kv.shell.command.access.Invocation;
import kv.shell.report.ListingStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The command `events`, which prints the timeline of the cluster.
@Command(name = "events", description = {
    "Prints what has happened: elections, lost members, starts, stalled disks and alarms.",
    "The newest event is the last. Needs the role root, and no quorum."})
public final class EventsCommand implements Callable<Integer> {

    private final Invocation kvsh;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "50",
            description = "number of the newest events, or 0 for all (default: ${DEFAULT-VALUE})")
    private int limit = 50;

    /// @param kvsh the shared flags, connection and streams
    public EventsCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (limit < 0) {
            throw Invocation.badArguments("events needs a positive limit, or 0 for all");
        }
        Timeline timeline =
                kvsh.connection().atMembers(calls -> Timeline.read(calls, InstantSource.system()));
        MemberReports.tellUnknown(kvsh, "events", timeline.unknown(), timeline.answered());
        timeline.clocks().forEach(clock -> kvsh.err().println(MemberReports.shown(clock)));
        int older = limit == 0 ? 0 : Math.max(0, timeline.events().size() - limit);
        if (older > 0) {
            kvsh.err().println("Older events: " + older + ". --limit 0 prints all.");
        }
        try (var listing = new ListingStream(
                kvsh.format(), kvsh.out(), "time", "kind", "event", "seen_by")) {
            timeline.events().stream().skip(older).forEach(event -> listing.add(
                    event.time().truncatedTo(ChronoUnit.SECONDS) + "  "
                            + MemberReports.shown(event.sentence()),
                    event.time().toString(), event.kind(), event.sentence(),
                    String.join(" ", event.witnesses())));
        }
        return 0;
    }
}
