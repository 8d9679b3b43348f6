package kv.member.service.lease.expiry;

import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.cluster.MemberPrograms;
import kv.member.consensus.command.PendingProposal;

/// Passes commands of the lease loop to consensus.
public interface LeaderGate {

    /// Proposes a command. It is refused if this member no longer leads in `term`.
    ///
    /// @param loop runs the callback
    /// @throws kv.api.KvException if the member is overloaded
    void propose(long term, Executor loop, InternalRaftRequest.Builder command,
            PendingProposal.Waiter waiter);

    /// Whether all members of the cluster run kvd.
    MemberPrograms programs();
}
