package kv.member.service;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.member.cluster.Membership;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.RaftLoop;
import kv.member.consensus.RaftView;
import kv.member.loop.Clock;
import kv.store.schema.MemberRow;
import kv.transport.peer.PeerLinks;

/// Transfers the leadership, at a client's request or before this member stops. Any thread.
public final class Leadership {

    private final RaftLoop raft;
    private final Supplier<Membership> membership;
    private final PeerLinks links;
    private final Clock clock;
    private final long timeoutNs;

    /// @param timeoutNs time limit for a transfer in nanoseconds
    public Leadership(RaftLoop raft, Supplier<Membership> membership, PeerLinks links,
            Clock clock, long timeoutNs) {
        this.raft = raft;
        this.membership = membership;
        this.links = links;
        this.clock = clock;
        this.timeoutNs = timeoutNs;
    }

    /// Transfers the leadership to a given member.
    ///
    /// @param loop the executor that calls `moved` or `refused`
    /// @throws KvException if this member does not lead, or if the target is unknown or a learner
    public void move(long target, Executor loop, Runnable moved, Consumer<KvException> refused) {
        if (!raft.view().leads()) {
            throw new KvException(ErrorCode.NOT_LEADER);
        }
        if (membership.get().find(target).filter(member -> !member.learner()).isEmpty()) {
            throw new KvException(ErrorCode.BAD_LEADER_TRANSFEREE);
        }
        raft.tell(new RaftEvent.MoveLeader(target, clock.nowNs() + timeoutNs, loop, leads -> {
            if (leads) {
                moved.run();
            } else {
                refused.accept(new KvException(StatusCode.UNKNOWN,
                        "etcdserver: request timed out, leader transfer took too long"));
            }
        }));
    }

    /// If this member leads, transfers the leadership to the voter that has been reachable for the
    /// longest time.
    ///
    /// @return a future that completes when another member leads, when the transfer has timed out,
    ///     or immediately if this member does not lead
    public CompletableFuture<Void> handOver() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        RaftView view = raft.view();
        OptionalLong target = view.leads() ? transferTarget() : OptionalLong.empty();
        if (target.isEmpty()) {
            done.complete(null);
            return done;
        }
        raft.tell(new RaftEvent.MoveLeader(target.getAsLong(), clock.nowNs() + timeoutNs,
                Runnable::run, leads -> done.complete(null)));
        return done;
    }

    private OptionalLong transferTarget() {
        long target = 0;
        long oldestNs = PeerLinks.NEVER;
        for (MemberRow member : membership.get().members()) {
            long sinceNs = links.activeSinceNs(member.id());
            if (!member.learner() && sinceNs != PeerLinks.NEVER
                    && (target == 0 || sinceNs - oldestNs < 0)) {
                target = member.id();
                oldestNs = sinceNs;
            }
        }
        return target == 0 ? OptionalLong.empty() : OptionalLong.of(target);
    }
}
