package kv.shell.command.analysis;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.api.KvException;
import kv.client.events.EventTimeline;
import kv.client.events.EventTimeline.Event;
import kv.client.events.NewEventFilter;
import kv.shell.command.access.Invocation;
import kv.shell.report.ListingStream;
import kv.shell.session.CommandFailure;
import kv.shell.session.OutageRetry;
import kv.shell.session.Pauses;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The command `events`, which prints the timeline of the cluster.
@Command(name = "events", description = {
    "Prints what has happened: elections, lost members, starts, stalled disks and alarms.",
    "The newest event is the last. Needs the role root, and no quorum."})
public final class EventsCommand implements Callable<Integer> {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /// How old a newly recorded event may be. A member records a fault only when it has lasted a
    /// while, with the time of its beginning.
    private static final Duration MAX_RECORDING_DELAY = Duration.ofMinutes(1);

    private final Invocation kvsh;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "50",
            description = "number of the newest events, or 0 for all (default: ${DEFAULT-VALUE})")
    private int limit = 50;

    @Option(names = {"-f", "--follow"}, description = "go on to print new events, until Ctrl-C")
    private boolean follow;

    /// @param kvsh the shared flags, connection and streams
    public EventsCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (limit < 0) {
            throw Invocation.badArguments("events needs a positive limit, or 0 for all");
        }
        if (follow && kvsh.format().name().equals("table")) {
            throw Invocation.badArguments("a table needs all its rows; follow with -w jsonl");
        }
        EventTimeline timeline = read();
        MemberReports.reportMissing(kvsh, "events", timeline.missingAnswers(),
                timeline.answeredCount());
        timeline.clockNotes().forEach(clock -> kvsh.err().println(MemberReports.printable(clock)));
        List<Event> all = timeline.events();
        int older = limit == 0 ? 0 : Math.max(0, all.size() - limit);
        if (older > 0) {
            kvsh.err().println("Older events: " + older + ". --limit 0 prints all.");
        }
        try (var listing = new ListingStream(
                kvsh.format(), kvsh.out(), "time", "kind", "event", "seen_by")) {
            print(all.subList(older, all.size()), listing);
            if (follow) {
                follow(new NewEventFilter(all, Instant.now().minus(MAX_RECORDING_DELAY)), listing);
            }
        }
        return 0;
    }

    private EventTimeline read() {
        return kvsh.connection()
                .atMembers(calls -> EventTimeline.read(calls, InstantSource.system()));
    }

    private void follow(NewEventFilter events, ListingStream listing) {
        try (Pauses pauses = new Pauses(kvsh.connection())) {
            pauses.untilEnd(() -> poll(events, listing, pauses));
        }
    }

    private void poll(NewEventFilter events, ListingStream listing, Pauses pauses) {
        boolean answered = true;
        while (pauses.await(POLL_INTERVAL)) {
            Optional<EventTimeline> timeline = readUnlessDown();
            timeline.ifPresent(one -> print(events.take(one.events()), listing));
            if (answered && timeline.isEmpty()) {
                kvsh.err().println("No member answers. Waiting for one.");
            }
            answered = timeline.isPresent();
        }
    }

    /// An outage is the time at which events matter most, so it does not end the command.
    private Optional<EventTimeline> readUnlessDown() {
        try {
            return Optional.of(read()).filter(timeline -> timeline.answeredCount() > 0);
        } catch (KvException | CommandFailure failure) {
            if (!OutageRetry.isTransient(kvsh.connection(), failure)) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    private void print(List<Event> events, ListingStream listing) {
        events.forEach(event -> listing.add(event.time().truncatedTo(ChronoUnit.SECONDS) + "  "
                        + MemberReports.printable(event.sentence()), event.time().toString(),
                event.kind(), event.sentence(), String.join(" ", event.witnesses())));
        kvsh.out().flush();
    }
}
