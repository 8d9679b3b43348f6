package kv.member.upkeep;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.call.audit.AuditRecorder;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.Proposer;

/// Proposes compactions that are refused if this member no longer leads, and tells the audit of
/// those that are applied.
public final class CompactionProposals implements LongFunction<CompletableFuture<Void>> {

    private final Proposer proposer;
    private final LongSupplier leadingTerm;
    private final AuditRecorder audit;

    /// @param leadingTerm returns the term in which this member leads; 0 if it does not lead
    public CompactionProposals(Proposer proposer, LongSupplier leadingTerm, AuditRecorder audit) {
        this.proposer = proposer;
        this.leadingTerm = leadingTerm;
        this.audit = audit;
    }

    /// Proposes a compaction.
    ///
    /// @return a future that completes on kvd-apply when the revision is compacted for readers; old
    ///     versions may still be deleted in the background
    @Override
    public CompletableFuture<Void> apply(long revision) {
        long term = leadingTerm.getAsLong();
        if (term == 0) {
            return CompletableFuture.failedFuture(new KvException(ErrorCode.NOT_LEADER));
        }
        CompletableFuture<Void> outcome = new CompletableFuture<>();
        try {
            proposer.proposeAsLeader(term, Runnable::run,
                    InternalRaftRequest.newBuilder().setCompaction(
                            CompactionRequest.newBuilder().setRevision(revision)),
                    new PendingProposal.Waiter() {
                        @Override
                        public void applied(Object result) {
                            audit.recordAutoCompaction(revision);
                            outcome.complete(null);
                        }

                        @Override
                        public void refused(KvException refusal) {
                            outcome.completeExceptionally(refusal);
                        }
                    });
        } catch (KvException refusal) {
            outcome.completeExceptionally(refusal);
        }
        return outcome;
    }
}
