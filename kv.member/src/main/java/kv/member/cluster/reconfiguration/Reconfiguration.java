package kv.member.cluster.reconfiguration;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.Membership;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.Proposer;
import kv.raft.model.ConfChange;
import kv.raft.model.EntryKind;
import kv.store.schema.MemberRow;

/// Proposes changes of membership. Any thread.
public final class Reconfiguration {

    private final Proposer proposer;
    private final Consumer<RaftEvent> raft;

    public Reconfiguration(Proposer proposer, Consumer<RaftEvent> raft) {
        this.proposer = proposer;
        this.raft = raft;
    }

    /// Proposes a change.
    ///
    /// @param context etcd's JSON of the member; may be empty
    /// @param loop the executor on which `outcome` is called
    public void propose(
            ConfChange.Kind kind, long id, byte[] context, Executor loop, Outcome outcome) {
        if (kind == ConfChange.Kind.ADD_LEARNER) {
            proposer.check().admitLearner();
        }
        ConfChange.Step step = new ConfChange.Step(kind, id);
        PendingProposal proposal = proposer.register(loop,
                request -> CommandPayload.ofBytes(ConfChanges.encode(request, step, context)),
                outcome);
        raft.accept(new RaftEvent.ProposeConfChange(proposal, EntryKind.CONF_CHANGE,
                new ConfChange(ConfChange.Transition.AUTO, List.of(step))));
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
