package kv.member.upkeep;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import kv.member.consensus.RaftEvent;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.PeriodicLoop;
import kv.raft.Status;

/// Transfers the leadership away from a member whose data is contradicted. Until a voter can take
/// over, the member remains the leader: its log is sound, and may be the only one with which anyone
/// is elected. The loop starts each attempt, which continues on kvd-raft.
public final class ContradictedStepDown {

    private static final Log LOG = Log.of(ContradictedStepDown.class);
    /// The pause after a failed leadership transfer, in election timeouts. Writes wait during a
    /// transfer, so failing transfers must be rare.
    private static final int RETRY_ELECTION_TIMEOUTS = 10;

    private final BooleanSupplier mustStepDown;
    private final Consumer<RaftEvent> raft;
    private final Clock clock;
    private final long electionTimeoutMs;
    private final LongUnaryOperator rank;
    private int attemptCount;

    /// @param mustStepDown whether this member leads and is contradicted
    /// @param rank of each member by id; the highest is tried first
    public ContradictedStepDown(BooleanSupplier mustStepDown, Consumer<RaftEvent> raft, Clock clock,
            long electionTimeoutMs, LongUnaryOperator rank) {
        this.mustStepDown = mustStepDown;
        this.raft = raft;
        this.clock = clock;
        this.electionTimeoutMs = electionTimeoutMs;
        this.rank = rank;
    }

    /// Creates the loop, which checks twice per election timeout whether to step down.
    public Loop loop() {
        return new PeriodicLoop(0, TimeUnit.MILLISECONDS.toNanos(electionTimeoutMs) / 2,
                unused -> mustStepDown.getAsBoolean() ? attempt() : PeriodicLoop.DONE);
    }

    private Future<?> attempt() {
        var done = new CompletableFuture<Void>();
        raft.accept(new RaftEvent.Inspect(status -> transfer(status, done)));
        return done;
    }

    /// Transfers the leadership to a voter that is up to date. The target rotates among these
    /// voters, so that two contradicted ones do not choose each other for ever.
    private void transfer(Status status, CompletableFuture<Void> done) {
        List<Status.Peer> able = status.peers().stream()
                .filter(peer -> peer.id() != status.id() && !peer.learner() && peer.recentActive()
                        && peer.flow() == Status.Flow.REPLICATE
                        && peer.match() >= status.hardState().commit())
                .sorted(Comparator.comparingLong(peer -> -rank.applyAsLong(peer.id())))
                .toList();
        if (able.isEmpty()) {
            done.complete(null);
            return;
        }
        long target = able.get(Math.floorMod(attemptCount++, able.size())).id();
        LOG.warn("transferring leadership because a majority contradicts this member's data",
                "transferee-member-id", Long.toHexString(target));
        long deadlineNs = clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(2 * electionTimeoutMs);
        raft.accept(new RaftEvent.MoveLeader(target, deadlineNs, Runnable::run, moved ->
                clock.after(moved ? 0 : RETRY_ELECTION_TIMEOUTS * electionTimeoutMs,
                        () -> done.complete(null))));
    }
}
