package kv.shell.command.analysis;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import kv.client.traffic.SlowRequestSummary;
import kv.shell.command.access.Invocation;
import kv.shell.report.ListingStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The command `slow`, which prints the slow requests of all members in groups.
@Command(name = "slow", description = {
    "Prints the slow requests of all members in groups, and where their time went.",
    "Slow is above a member's --warning-unary-request-duration. Needs the role root."})
public final class SlowCommand implements Callable<Integer> {
    private final Invocation kvsh;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20",
            description = "number of groups (default: ${DEFAULT-VALUE})")
    private int limit = 20;

    /// @param kvsh the shared flags, connection and streams
    public SlowCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (limit < 1) {
            throw Invocation.badArguments("slow needs a limit above 0");
        }
        SlowRequestSummary slow = kvsh.connection().atMembers(SlowRequestSummary::read);
        MemberReports.reportMissing(kvsh, "slow requests", slow.missingAnswers(),
                slow.answeredCount());
        try (var listing = new ListingStream(kvsh.format(), kvsh.out(), "call", "prefix", "user",
                "address", "count", "longest_ms", "waiting_ms", "consensus_ms", "apply_ms",
                "read_ms", "sending_ms", "latest", "members")) {
            slow.groups().stream().limit(limit).forEach(group -> listing.add(text(group),
                    group.call(), group.prefix(), group.user(), group.address(), group.count(),
                    group.longest().toMillis(), stageMs(group, "waiting"),
                    stageMs(group, "consensus"), stageMs(group, "apply"), stageMs(group, "read"),
                    stageMs(group, "sending"), group.latest().toString(),
                    String.join(",", group.members())));
            if (listing.simple() && slow.groups().isEmpty()) {
                kvsh.out().println("No slow requests in the last hour.");
            }
        }
        if (slow.droppedCount() > 0) {
            kvsh.err().println(
                    slow.droppedCount() + " older slow requests have made room for these.");
        }
        return 0;
    }

    private static long stageMs(SlowRequestSummary.Group group, String stage) {
        return group.stages().getOrDefault(stage, Duration.ZERO).toMillis();
    }

    private static String text(SlowRequestSummary.Group group) {
        String user = group.user().isEmpty() ? "" : " by " + MemberReports.printable(group.user());
        return String.join("\n", List.of(
                (group.count() + " x " + group.call() + " " + group.prefix()).strip() + user
                        + " from " + MemberReports.printable(group.address()) + " at "
                        + String.join(", ", group.members()),
                "    average " + group.total().dividedBy(group.count()).toMillis() + " ms, longest "
                        + group.longest().toMillis() + " ms, latest " + group.latest(),
                "    " + stagePercentages(group)));
    }

    /// The stages with at least one percent of the time, the longest first.
    private static String stagePercentages(SlowRequestSummary.Group group) {
        double percentNs = Math.max(1, group.total().toNanos()) / 100.0;
        return group.stages().entrySet().stream()
                .filter(stage -> stage.getValue().toNanos() >= percentNs)
                .sorted(Map.Entry.<String, Duration>comparingByValue().reversed())
                .map(stage -> stage.getKey().replace("consensus", "consensus and disk") + " "
                        + Math.round(stage.getValue().toNanos() / percentNs) + "%")
                .collect(Collectors.joining(", "));
    }
}
