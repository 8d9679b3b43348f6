package kv.shell.command.analysis;

import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.client.audit.AuditEntry;
import kv.client.audit.AuditTrail;
import kv.shell.command.access.Invocation;
import kv.shell.report.Counted;
import kv.shell.report.ListingStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The command `audit`, which prints the newest audit records of all members.
@Command(name = "audit", description = {
    "Prints who has deleted ranges, compacted, or changed users and members, the newest first.",
    "Members with --audit-writes record all writes. Needs the role root."})
public final class AuditCommand implements Callable<Integer> {
    private final Invocation kvsh;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "20",
            description = "number of records, at most 1000 (default: ${DEFAULT-VALUE})")
    private int limit = 20;

    /// @param kvsh the shared flags, connection and streams
    public AuditCommand(Invocation kvsh) {
        this.kvsh = kvsh;
    }

    @Override
    public Integer call() {
        if (limit < 1 || limit > AuditTrail.MAX_ENTRIES) {
            throw Invocation.badArguments("audit needs a limit from 1 to " + AuditTrail.MAX_ENTRIES
                    + "; older records are in the members' audit files");
        }
        AuditTrail trail = kvsh.connection().atMembers(calls -> AuditTrail.latest(calls, limit));
        MemberReports.reportMissing(kvsh, "records", trail.missingAnswers(), trail.answeredCount());
        try (var listing = new ListingStream(kvsh.format(), kvsh.out(), "time", "member", "user",
                "address", "forwarded_for", "call", "keys", "changed", "detail", "revision",
                "result")) {
            trail.entries().forEach(entry -> listing.add(text(entry), entry.time().toString(),
                    entry.member(), entry.user(), entry.address(), entry.forwardedFor(),
                    entry.call(), String.join(" ", entry.keys()), entry.keyCount(), entry.detail(),
                    entry.revision(), entry.result()));
            if (listing.simple() && trail.entries().isEmpty()) {
                kvsh.out().println("No audit records.");
            }
        }
        if (trail.lostCount() > 0) {
            kvsh.err().println(trail.lostCount()
                    + " records were lost since the members' start, to a"
                    + " full or slow disk.");
        }
        return 0;
    }

    private static String text(AuditEntry entry) {
        String outcome = entry.keyCount() == 0 ? entry.result()
                : Counted.keys(entry.keyCount()) + " at revision " + entry.revision();
        return MemberReports.printable(entry.time().truncatedTo(ChronoUnit.SECONDS) + "  "
                + entry.who() + "  "
                + Stream.of(entry.call(), entry.detail(), String.join(" ", entry.keys()))
                        .filter(part -> !part.isEmpty()).collect(Collectors.joining(" "))
                + ": " + outcome);
    }
}
