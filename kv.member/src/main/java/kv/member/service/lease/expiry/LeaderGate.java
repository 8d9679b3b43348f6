package kv.member.service.lease.expiry;

import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.cluster.MemberPrograms;
import kv.member.consensus.command.PendingProposal;

/// Passes commands of the lease loop to consensus, and tells how far the log has come.
public interface LeaderGate {

    /// Proposes a command. It is refused if this member no longer leads in `term`.
    ///
    /// @param loop runs the callback
    /// @return the request id
    /// @throws kv.api.KvException if the member is overloaded
    long propose(long term, Executor loop, InternalRaftRequest.Builder command,
            PendingProposal.Waiter waiter);

    /// Whether all members of the cluster run kvd.
    MemberPrograms programs();

    /// The term in which this member leads and has applied an entry; 0 if there is none.
    long leadingTerm();

    /// Whether this member leads, even if it has applied no entry of its term.
    boolean leads();

    /// Index of the newest entry known to be committed.
    long commitIndex();

    /// Index of the newest entry that is applied and published.
    long appliedIndex();

    /// Runs a task on kvd-apply just before the responses of its current batch are sent.
    void afterBatch(Runnable task);
}
