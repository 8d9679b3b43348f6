package kv.member.cluster.reconfiguration;

import java.util.List;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.Membership;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.Proposer;
import kv.raft.model.ConfChange;
import kv.store.schema.MemberRow;

/// Proposes changes of membership. Any thread.
public final class Reconfiguration {

    private final Proposer proposer;

    public Reconfiguration(Proposer proposer) {
        this.proposer = proposer;
    }

    /// Proposes a change.
    ///
    /// @param context etcd's JSON of the member; may be empty
    /// @param call the call on whose loop `outcome` is called
    public void propose(
            ConfChange.Kind kind, long id, byte[] context, CallContext call, Outcome outcome) {
        if (kind == ConfChange.Kind.ADD_LEARNER) {
            proposer.check().admitLearner();
        }
        ConfChange.Step step = new ConfChange.Step(kind, id);
        proposer.proposeChange(call, new ConfChange(ConfChange.Transition.AUTO, List.of(step)),
                request -> ConfChanges.encode(request, step, context), outcome);
    }

    /// Receives the result of a change.
    public interface Outcome extends PendingProposal.Waiter {

        /// Called when the change has taken effect.
        ///
        /// @param members all members after the change
        void changed(List<MemberRow> members);

        @Override
        default void applied(Object result) {
            changed(((Membership) result).members());
        }

        @Override
        void refused(KvException refusal);
    }
}
