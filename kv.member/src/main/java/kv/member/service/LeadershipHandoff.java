package kv.member.service;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import kv.member.config.TimingConfig;
import kv.member.consensus.RaftEvent;
import kv.member.consensus.RaftView;
import kv.member.loop.Clock;
import kv.raft.Status;
import kv.transport.peer.PeerLinks;

/// Passes the leadership to another member before this one stops. Any thread starts it; the further
/// steps run on kvd-raft.
///
/// 1. Chooses a voter that can take over at once. It prefers a high priority, and then one that has
///    not just started.
/// 2. If this member still leads two election timeouts later, tries the next one.
/// 3. Stays for a heartbeat interval under the new leader, to pass on the proposals without a
///    term that the others have sent here before they knew of it.
final class LeadershipHandoff {

    /// The most entries that a voter may lag behind the best candidate and still be chosen as the
    /// next leader.
    private static final long MAX_LAG_ENTRIES = 256;

    private final Consumer<RaftEvent> raft;
    private final Supplier<RaftView> view;
    private final PeerLinks links;
    private final Clock clock;
    private final TimingConfig timing;
    private final LongUnaryOperator rank;
    private final long deadlineNs;
    private final Set<Long> triedVoterIds = new HashSet<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    LeadershipHandoff(Consumer<RaftEvent> raft, Supplier<RaftView> view, PeerLinks links,
            Clock clock, TimingConfig timing, LongUnaryOperator rank) {
        this.raft = raft;
        this.view = view;
        this.links = links;
        this.clock = clock;
        this.timing = timing;
        this.rank = rank;
        this.deadlineNs = clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(timing.requestTimeoutMs());
    }

    /// @return completes when this member may stop, at the latest after about a request timeout
    CompletableFuture<Void> start() {
        if (view.get().leads()) {
            tryNext();
        } else {
            done.complete(null);
        }
        return done;
    }

    private void tryNext() {
        raft.accept(new RaftEvent.Inspect(status -> chooseTransferee(status)
                .ifPresentOrElse(this::transferTo, () -> done.complete(null))));
    }

    private Optional<Long> chooseTransferee(Status status) {
        List<Status.Peer> able = status.peers().stream()
                .filter(peer -> peer.id() != status.id() && !peer.learner()
                        && peer.flow() != Status.Flow.REFUSED && !triedVoterIds.contains(peer.id())
                        && links.reaches(peer.id()))
                .toList();
        long best = able.stream().mapToLong(Status.Peer::match).max().orElse(0);
        long nowNs = clock.nowNs();
        return able.stream().filter(peer -> best - peer.match() <= MAX_LAG_ENTRIES)
                .map(Status.Peer::id)
                .max(Comparator.comparingLong(rank::applyAsLong)
                        .thenComparingLong(id -> connectedForNs(id, nowNs)));
    }

    private long connectedForNs(long id, long nowNs) {
        long sinceNs = links.activeSinceNs(id);
        return sinceNs == PeerLinks.NEVER ? 0 : nowNs - sinceNs;
    }

    private void transferTo(long target) {
        triedVoterIds.add(target);
        long nowNs = clock.nowNs();
        long limitNs = Math.min(
                TimeUnit.MILLISECONDS.toNanos(2 * timing.electionMs()), deadlineNs - nowNs);
        raft.accept(new RaftEvent.MoveLeader(
                target, nowNs + limitNs, Runnable::run, unused -> onTransferEnd(target)));
    }

    private void onTransferEnd(long target) {
        RaftView now = view.get();
        if (now.hasLeader() && !now.leads()) {
            clock.after(timing.heartbeatMs(), () -> done.complete(null));
        } else if (clock.nowNs() - deadlineNs >= 0) {
            done.complete(null);
        } else if (now.leads()) {
            tryNext();
        } else {
            transferTo(target); // only waits: the election may need this member's vote
        }
    }
}
