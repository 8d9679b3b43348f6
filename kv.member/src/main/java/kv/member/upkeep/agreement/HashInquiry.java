package kv.member.upkeep.agreement;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import kv.member.upkeep.MemberHash;
import kv.member.upkeep.PeerHash;
import kv.store.engine.KvHash;
import kv.store.schema.MemberRow;

/// Compares one hash with those of etcd's voters. Each step follows the previous one, on any
/// thread.
///
/// An etcd member cannot commit to its database while it computes a hash. So the next voter is
/// asked only after a response: a voter that has timed out may still be busy.
final class HashInquiry {

    private final MemberHash own;
    private final BiFunction<MemberRow, Long, CompletableFuture<PeerHash>> ask;
    private final int votersToConfirm;
    private final int votersToContradict;
    private final Map<Integer, Integer> votersByHash = new HashMap<>();
    private String remark = "";

    /// How the member's hash compares with etcd's.
    enum Outcome {
        EQUAL, DIFFERENT, NOT_COMPARED,
        /// Not compared only because a voter is beyond this hash, so a newer hash will do.
        OUTDATED
    }

    /// The end of an inquiry.
    ///
    /// @param disputed whether any voter has another hash
    /// @param remark why nothing was compared, or which voter differs; may be empty
    record Result(Outcome outcome, long revision, boolean disputed, String remark) {
    }

    /// @param ask requests a voter's hash up to a revision; 0 means the newest
    HashInquiry(MemberHash own, BiFunction<MemberRow, Long, CompletableFuture<PeerHash>> ask,
            int votersToConfirm, int votersToContradict) {
        this.own = own;
        this.ask = ask;
        this.votersToConfirm = votersToConfirm;
        this.votersToContradict = votersToContradict;
    }

    /// Asks the voters in this order, until enough of them have the same hash.
    CompletableFuture<Result> askInTurn(List<MemberRow> voters) {
        if (!own.comparable()) {
            return notCompared("etcd's hash of a compacted store without keys varies");
        }
        if (voters.isEmpty()) {
            return notCompared("too few voters of etcd respond with the same hash");
        }
        long revision = asksForNewest() ? 0 : own.hash().revision();
        return ask.apply(voters.getFirst(), revision).thenCompose(response ->
                onResponse(voters.getFirst().name(), response, voters.subList(1, voters.size())));
    }

    /// For the compact revision itself, etcd sends the hash from before the compaction if it has
    /// that cached, and old releases refuse. For the revision 0, it always computes a hash.
    private boolean asksForNewest() {
        return own.hash().revision() == own.hash().compactRevision();
    }

    private CompletableFuture<Result> onResponse(
            String voter, PeerHash response, List<MemberRow> others) {
        if (response.refusal().contains("has been compacted")) {
            return endWithout(Outcome.OUTDATED, voter + " has compacted that revision");
        }
        if (response.held().isEmpty()) {
            return notCompared(voter + " has sent no hash; this member's log has the error");
        }
        KvHash theirs = response.held().get().hash();
        if (theirs.compactRevision() != own.hash().compactRevision()) {
            return endWithout(Outcome.OUTDATED, voter + " was at another compaction");
        }
        if (asksForNewest() && response.held().get().revision() != own.hash().revision()) {
            return endWithout(Outcome.OUTDATED, voter + " was at another revision");
        }
        int count = votersByHash.merge(theirs.hash(), 1, Integer::sum);
        if (theirs.hash() == own.hash().hash()) {
            return count < votersToConfirm ? askInTurn(others) : end(Outcome.EQUAL);
        }
        remark += " " + voter + " has another hash at revision " + own.hash().revision() + ".";
        return count < votersToContradict ? askInTurn(others) : end(Outcome.DIFFERENT);
    }

    private CompletableFuture<Result> notCompared(String reason) {
        return endWithout(Outcome.NOT_COMPARED, reason);
    }

    private CompletableFuture<Result> endWithout(Outcome outcome, String reason) {
        remark += " The last comparison had no result: " + reason + ".";
        return end(outcome);
    }

    private CompletableFuture<Result> end(Outcome outcome) {
        boolean disputed = votersByHash.keySet().stream().anyMatch(one -> one != own.hash().hash());
        return completedFuture(
                new Result(outcome, own.hash().revision(), disputed, remark.strip()));
    }
}
