package kv.junit;

import java.util.List;

/// The last records of a member's log, as an exception. It is attached to a test failure as a
/// suppressed exception, because every build tool and IDE shows suppressed exceptions.
final class LogReport extends Exception {

    private static final long serialVersionUID = 1L;
    private static final int MAX_RECORDS = 50;

    private LogReport(KvdMember member, List<String> log) {
        super("the log of " + member + " ends with:\n" + String.join("\n",
                log.subList(Math.max(0, log.size() - MAX_RECORDS), log.size())),
                null, false, false);
    }

    /// Attaches the log of each member to a failure, unless logs are already attached.
    static void attach(Throwable failure, List<KvdMember> members) {
        if (List.of(failure.getSuppressed()).stream().noneMatch(LogReport.class::isInstance)) {
            members.forEach(member -> failure.addSuppressed(new LogReport(member, member.log())));
        }
    }
}
