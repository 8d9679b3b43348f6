package kv.client.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.MaintenanceService;
import kv.client.call.Caller;
import kv.client.cluster.ClusterView;
import kv.client.cluster.MemberView;

/// The hashes of all members at the same revision. They are equal if the members have the same
/// data. Immutable.
///
/// @param revision the revision up to which the keys were hashed
/// @param hashes the result of each member that was asked
public record HashComparison(long revision, List<MemberHash> hashes) {

    /// The hash of one member.
    ///
    /// @param compactRevision the revision up to which the member has removed its history; only
    ///     hashes with the same one can be compared
    /// @param refusal the reason if the member returned no hash
    public record MemberHash(
            MemberView member, long hash, long compactRevision, Optional<String> refusal) {
    }

    /// The result of a comparison.
    public enum Result {
        /// All members have the same data.
        EQUAL,
        /// At least two members have different data.
        DIFFERENT,
        /// Not all members could be compared, and the others are equal.
        INCOMPLETE
    }

    /// Requests the hashes in parallel and waits for them.
    ///
    /// @param member returns the services of the member at a client URL
    public static HashComparison read(ClusterView view, Function<String, Caller> member) {
        List<MemberView> asked = view.members().stream()
                .filter(one -> !one.clientUrls().isEmpty()).toList();
        // A member that is behind cannot hash a revision that it does not have yet.
        long revision = asked.stream().flatMap(one -> one.status().stream())
                .mapToLong(status -> status.getHeader().getRevision())
                .reduce(view.revision(), Math::min);
        var request = HashKVRequest.newBuilder().setRevision(revision).build();
        List<AwaitedReply<HashKVResponse>> replies = asked.stream()
                .map(one -> start(member, one.clientUrls().getFirst(), request)).toList();
        List<MemberHash> hashes = new ArrayList<>();
        for (int i = 0; i < asked.size(); i++) {
            hashes.add(hash(asked.get(i), replies.get(i)));
        }
        return new HashComparison(revision, hashes);
    }

    private static AwaitedReply<HashKVResponse> start(
            Function<String, Caller> member, String url, HashKVRequest request) {
        try {
            return member.apply(url)
                    .start(MaintenanceService.class, MaintenanceService::hashKv, request);
        } catch (KvException unreachable) {
            var refused = new AwaitedReply<HashKVResponse>();
            refused.fail(unreachable);
            return refused;
        }
    }

    private static MemberHash hash(MemberView member, AwaitedReply<HashKVResponse> reply) {
        try {
            HashKVResponse hash = reply.await();
            return new MemberHash(member, Integer.toUnsignedLong(hash.getHash()),
                    hash.getCompactRevision(), Optional.empty());
        } catch (KvException refusal) {
            return new MemberHash(member, 0, 0, Optional.of(refusal.getMessage()));
        }
    }

    /// Compares the hashes.
    public Result result() {
        List<MemberHash> known = hashes.stream().filter(one -> one.refusal().isEmpty()).toList();
        boolean comparable = known.stream().map(MemberHash::compactRevision).distinct().count() < 2;
        boolean differs = known.stream().anyMatch(one -> known.stream().anyMatch(other ->
                one.compactRevision() == other.compactRevision() && one.hash() != other.hash()));
        if (differs) {
            return Result.DIFFERENT;
        }
        return comparable && !known.isEmpty() && known.size() == hashes.size()
                ? Result.EQUAL : Result.INCOMPLETE;
    }
}
