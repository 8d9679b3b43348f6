package kv.member.service;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.member.cluster.Membership;
import kv.member.cluster.version.LeaderPreference.OperatorChoice;
import kv.member.config.TimingConfig;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.RaftLoop;
import kv.member.consensus.RaftView;
import kv.member.loop.Clock;
import kv.transport.peer.PeerLinks;

/// Transfers the leadership, at a client's request or before this member stops. Any thread.
public final class Leadership {

    private final RaftLoop raft;
    private final Supplier<Membership> membership;
    private final PeerLinks links;
    private final Clock clock;
    private final TimingConfig timing;
    private final LeaderPriorities priorities;

    /// @param timing its request timeout limits a transfer
    public Leadership(RaftLoop raft, Supplier<Membership> membership, PeerLinks links,
            Clock clock, TimingConfig timing, LeaderPriorities priorities) {
        this.raft = raft;
        this.membership = membership;
        this.links = links;
        this.clock = clock;
        this.timing = timing;
        this.priorities = priorities;
    }

    /// Who should lead.
    public LeaderPriorities priorities() {
        return priorities;
    }

    /// Transfers the leadership to a given member, which keeps it whatever its priority.
    ///
    /// @param loop the executor that calls `moved` or `refused`
    /// @throws KvException if this member does not lead, or if the target is unknown or a learner
    public void move(long target, Executor loop, Runnable moved, Consumer<KvException> refused) {
        RaftView view = raft.view();
        if (!view.leads()) {
            throw new KvException(ErrorCode.NOT_LEADER);
        }
        if (membership.get().find(target).filter(member -> !member.learner()).isEmpty()) {
            throw new KvException(ErrorCode.BAD_LEADER_TRANSFEREE);
        }
        long timeoutNs = TimeUnit.MILLISECONDS.toNanos(timing.requestTimeoutMs());
        var choice = new OperatorChoice(target, view.term() + 1);
        priorities.onMoveRequested(choice);
        raft.tell(new RaftEvent.MoveLeader(target, clock.nowNs() + timeoutNs, loop, leads -> {
            priorities.onMoveEnded(choice,
                    leads ? new OperatorChoice(target, raft.view().term()) : OperatorChoice.NONE);
            if (leads) {
                moved.run();
            } else {
                refused.accept(new KvException(StatusCode.UNKNOWN,
                        "etcdserver: request timed out, leader transfer took too long"));
            }
        }));
    }

    /// If this member leads, transfers the leadership to another voter, see [LeadershipHandoff].
    ///
    /// @return a future that completes when this member may stop; immediately if it does not lead
    public CompletableFuture<Void> handOver() {
        priorities.onStopping();
        return new LeadershipHandoff(raft::tell, raft::view, links, clock, timing, priorities::rank)
                .start();
    }
}
