package kv.client.audit;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kv.api.report.AuditQuery;
import kv.api.report.AuditReport;
import kv.client.local.MemberAnswers;
import kv.client.local.MemberCalls;
import kv.client.local.MissingAnswer;

/// Audit records of all members. Each call is recorded only by the member that has served it.
///
/// @param entries the audit records, the newest first
/// @param lostCount the number of records that the members could not write since their start
/// @param answeredCount the number of members that have answered
/// @param missingAnswers the members whose records are missing
public record AuditTrail(List<AuditEntry> entries, long lostCount,
        int answeredCount, List<MissingAnswer> missingAnswers) {
    /// The most records that a member returns.
    public static final int MAX_ENTRIES = 1_000;

    /// Reads the newest records.
    ///
    /// @throws kv.api.KvException if the caller is not root
    public static AuditTrail latest(MemberCalls calls, int most) {
        return read(calls, null, most);
    }

    /// Reads the records of the calls that have created these revisions, for the first
    /// [#MAX_ENTRIES] revisions.
    ///
    /// @throws kv.api.KvException if the caller is not root
    public static AuditTrail ofRevisions(MemberCalls calls, Collection<Long> revisions) {
        return read(calls, revisions.stream().distinct().limit(MAX_ENTRIES).toList(), MAX_ENTRIES);
    }

    private static AuditTrail read(MemberCalls calls, List<Long> revisions, int most) {
        MemberAnswers<AuditTrail> answers = calls.askAll("audit",
                new AuditQuery((long) most, revisions), AuditReport.class, AuditTrail::ofMember);
        List<AuditTrail> each = answers.values();
        return new AuditTrail(each.stream().flatMap(one -> one.entries.stream())
                .sorted(Comparator.comparing(AuditEntry::time).reversed()).limit(most).toList(),
                each.stream().mapToLong(AuditTrail::lostCount).sum(), each.size(),
                answers.missingAnswers());
    }

    private static AuditTrail ofMember(String member, AuditReport report) {
        return new AuditTrail(
                report.records().stream().map(line -> AuditEntry.of(line, member)).toList(),
                report.lost(), 1, List.of());
    }

    /// The record of the call that has created a revision.
    public Optional<AuditEntry> at(long revision) {
        return entries.stream()
                .filter(entry -> entry.revision() == revision && entry.keyCount() > 0).findFirst();
    }
}
