package kv.member.upkeep;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kv.member.consensus.RaftEvent;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Periodic;
import kv.raft.Status;

/// Transfers the leadership of a member whose data is contradicted. Until a voter can take over,
/// the member leads on: its log is sound, and may be the only one with which anyone is elected.
/// The loop starts each attempt, which continues on kvd-raft.
public final class StepDown {

    private static final Log LOG = Log.of(StepDown.class);
    /// In election timeouts. Writes wait during a transfer, so one that fails must be rare.
    private static final int PAUSE_AFTER_FAILURE = 10;

    private final BooleanSupplier due;
    private final Consumer<RaftEvent> raft;
    private final Clock clock;
    private final long electionMs;
    private int attempts;

    /// @param due whether this member leads and is contradicted
    public StepDown(BooleanSupplier due, Consumer<RaftEvent> raft, Clock clock, long electionMs) {
        this.due = due;
        this.raft = raft;
        this.clock = clock;
        this.electionMs = electionMs;
    }

    /// Creates the loop, which looks twice in an election timeout.
    public Loop loop() {
        return new Periodic(0, TimeUnit.MILLISECONDS.toNanos(electionMs) / 2,
                _ -> due.getAsBoolean() ? attempt() : Periodic.DONE);
    }

    private Future<?> attempt() {
        var done = new CompletableFuture<Void>();
        raft.accept(new RaftEvent.Inspect(status -> transfer(status, done)));
        return done;
    }

    /// The voters take turns, so that two contradicted ones do not choose each other for ever.
    private void transfer(Status status, CompletableFuture<Void> done) {
        List<Status.Peer> able = status.peers().stream()
                .filter(peer -> peer.id() != status.id() && !peer.learner() && peer.recentActive()
                        && peer.flow() == Status.Flow.REPLICATE
                        && peer.match() >= status.hardState().commit())
                .toList();
        if (able.isEmpty()) {
            done.complete(null);
            return;
        }
        long target = able.get(Math.floorMod(attempts++, able.size())).id();
        LOG.warn("transferring leadership because a majority contradicts this member's data",
                "transferee-member-id", Long.toHexString(target));
        long deadlineNs = clock.nowNs() + TimeUnit.MILLISECONDS.toNanos(2 * electionMs);
        raft.accept(new RaftEvent.MoveLeader(target, deadlineNs, Runnable::run, moved ->
                clock.after(moved ? 0 : PAUSE_AFTER_FAILURE * electionMs,
                        () -> done.complete(null))));
    }
}
