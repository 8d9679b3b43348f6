package kv.client.audit;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kv.client.local.Answers;
import kv.client.local.MemberCalls;
import kv.client.local.Unknown;

/// Audit records of all members. Each call is recorded only by the member that has served it.
///
/// @param entries the newest first
/// @param lost the number of records that the members could not write since their start
/// @param answered the number of members that have answered
/// @param unknown the members whose records are missing
public record AuditTrail(List<AuditEntry> entries, long lost,
        int answered, List<Unknown> unknown) {
    /// The most records that a member returns.
    public static final int MAX_ENTRIES = 1_000;

    /// Reads the newest records.
    ///
    /// @throws kv.api.KvException if the caller is not root
    public static AuditTrail latest(MemberCalls calls, int most) {
        return read(calls, new JsonObject(), most);
    }

    /// Reads the records of the calls that have created these revisions, for the first
    /// [#MAX_ENTRIES] of them.
    ///
    /// @throws kv.api.KvException if the caller is not root
    public static AuditTrail ofRevisions(MemberCalls calls, Collection<Long> revisions) {
        var wanted = new JsonArray();
        revisions.stream().distinct().limit(MAX_ENTRIES).forEach(wanted::add);
        var request = new JsonObject();
        request.add("revisions", wanted);
        return read(calls, request, MAX_ENTRIES);
    }

    private static AuditTrail read(MemberCalls calls, JsonObject request, int most) {
        request.addProperty("limit", most);
        Answers<AuditTrail> answers = calls.askAll("audit", request, AuditTrail::ofMember);
        List<AuditTrail> each = answers.values();
        return new AuditTrail(each.stream().flatMap(one -> one.entries.stream())
                .sorted(Comparator.comparing(AuditEntry::time).reversed()).limit(most).toList(),
                each.stream().mapToLong(AuditTrail::lost).sum(), each.size(), answers.unknown());
    }

    private static AuditTrail ofMember(String member, JsonObject json) {
        return new AuditTrail(json.getAsJsonArray("records").asList().stream()
                .map(one -> AuditEntry.of(one.getAsJsonObject(), member)).toList(),
                json.get("lost").getAsLong(), 1, List.of());
    }

    /// The record of the call that has created a revision.
    public Optional<AuditEntry> at(long revision) {
        return entries.stream()
                .filter(entry -> entry.revision() == revision && entry.keyCount() > 0).findFirst();
    }
}
