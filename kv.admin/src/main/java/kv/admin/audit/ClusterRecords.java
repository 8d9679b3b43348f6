package kv.admin.audit;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kv.admin.frame.Call;
import kv.admin.frame.Visit;
import kv.client.audit.AuditEntry;
import kv.client.audit.AuditTrail;
import kv.client.local.MissingAnswer;
import kv.client.traffic.SlowRequestSummary;

/// The console's API calls that return the slow requests and the audit records of all members.
/// Stateless.
final class ClusterRecords {

    private static final int MAX_RECORDS = 200;

    private ClusterRecords() {
    }

    /// @param groups the groups of slow requests, the highest total time first
    /// @param dropped the number of slow requests whose groups were replaced by newer ones
    /// @param unknown the members whose requests are missing, each with the reason
    record Slow(List<Group> groups, long dropped, List<String> unknown) {
    }

    /// The slow requests of one kind from one client.
    ///
    /// @param stageMillis the total time spent in each stage of processing
    record Group(String call, String prefix, String user, String address, long count,
            double totalMillis, double longestMillis, String latest,
            Map<String, Double> stageMillis, List<String> members) {
    }

    /// @param records the audit records, the newest first
    /// @param lost the number of records that members could not write
    /// @param unknown the members whose records are missing, each with the reason
    record Trail(List<Audited> records, long lost, List<String> unknown) {
    }

    /// One audit record.
    ///
    /// @param who the caller's user and address, as a phrase
    /// @param keys the first keys and ranges that the call names
    /// @param keyCount the number of keys that were changed
    /// @param revision the revision after the call; 0 if it is unknown
    /// @param result `ok`, or the error
    record Audited(String time, String member, String who, String call, List<String> keys,
            long keyCount, String detail, long revision, String result) {
    }

    static Call slow() {
        return Call.read("audit/slow", "Returns the slow requests of all members in groups. Needs"
                + " the role root.").returns(Slow.class, ClusterRecords::slow);
    }

    static Call trail() {
        return Call.read("audit/records", "Returns the newest audit records of all members. Needs"
                + " the role root.").returns(Trail.class, ClusterRecords::trail);
    }

    private static Slow slow(Visit visit) {
        SlowRequestSummary slow = SlowRequestSummary.read(visit.members());
        return new Slow(slow.groups().stream().map(ClusterRecords::group).toList(),
                slow.droppedCount(),
                slow.missingAnswers().stream().map(MissingAnswer::toString).toList());
    }

    private static Group group(SlowRequestSummary.Group group) {
        Map<String, Double> stages = new LinkedHashMap<>();
        group.stages().forEach((stage, time) -> stages.put(stage, millis(time)));
        return new Group(group.call(), group.prefix(), group.user(), group.address(), group.count(),
                millis(group.total()), millis(group.longest()), group.latest().toString(), stages,
                group.members());
    }

    private static double millis(Duration time) {
        return time.toNanos() / 1_000 / 1e3;
    }

    private static Trail trail(Visit visit) {
        AuditTrail trail = AuditTrail.latest(visit.members(), MAX_RECORDS);
        return new Trail(trail.entries().stream().map(ClusterRecords::toAudited).toList(),
                trail.lostCount(),
                trail.missingAnswers().stream().map(MissingAnswer::toString).toList());
    }

    private static Audited toAudited(AuditEntry entry) {
        return new Audited(entry.time().toString(), entry.member(), entry.who(), entry.call(),
                entry.keys(), entry.keyCount(), entry.detail(), entry.revision(), entry.result());
    }
}
