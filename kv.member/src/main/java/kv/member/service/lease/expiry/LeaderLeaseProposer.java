package kv.member.service.lease.expiry;

import com.google.protobuf.MessageLite;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.member.call.audit.AuditRecorder;
import kv.member.call.audit.LeaseKeys;
import kv.member.cluster.MemberPrograms;
import kv.member.consensus.ConsensusState;
import kv.member.consensus.apply.ApplyLoop;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.Proposer;
import kv.store.mvcc.ReadView;

/// Proposes lease changes for the leader's lease loop, and reports expired leases to the audit.
///
/// @param members returns which programs the members run
public record LeaderLeaseProposer(Proposer proposer, Supplier<MemberPrograms> members,
        AuditRecorder audit, ConsensusState consensus, ApplyLoop apply, Supplier<ReadView> view)
        implements LeaderGate {

    @Override
    public long propose(long term, Executor loop, InternalRaftRequest.Builder command,
            PendingProposal.Waiter waiter) {
        return proposer.proposeAsLeader(term, loop, command,
                command.hasLeaseRevoke()
                        ? new AuditingWaiter(command.getLeaseRevoke(), audit, waiter) : waiter);
    }

    @Override
    public MemberPrograms programs() {
        return members.get();
    }

    @Override
    public long leadingTerm() {
        return consensus.view().leadingTerm(view.get().term());
    }

    @Override
    public boolean leads() {
        return consensus.view().leads();
    }

    @Override
    public long commitIndex() {
        return consensus.commitIndex();
    }

    @Override
    public long appliedIndex() {
        return view.get().appliedIndex();
    }

    @Override
    public void afterBatch(Runnable task) {
        apply.run(task);
    }

    private static final class AuditingWaiter implements PendingProposal.Waiter {

        private final LeaseRevokeRequest request;
        private final AuditRecorder audit;
        private final PendingProposal.Waiter waiter;
        private LeaseKeys keys = LeaseKeys.NONE;

        AuditingWaiter(LeaseRevokeRequest request, AuditRecorder audit,
                PendingProposal.Waiter waiter) {
            this.request = request;
            this.audit = audit;
            this.waiter = waiter;
        }

        @Override
        public void revoking(LeaseKeys attached) {
            keys = attached;
        }

        @Override
        public void applied(Object result) {
            audit.recordLeaseExpiry(request, (MessageLite) result, keys);
            waiter.applied(result);
        }

        @Override
        public void refused(KvException refusal) {
            waiter.refused(refusal);
        }
    }
}
