package kv.member.service;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import kv.member.consensus.RaftEvent;
import kv.member.log.Log;
import kv.member.loop.Loop;
import kv.member.loop.PeriodicLoop;
import kv.raft.Status;

/// Transfers the leadership to a voter of higher priority that has kept up for ten election
/// timeouts. The loop starts each check, which runs on kvd-raft.
///
/// - A voter keeps up if it has synced what the leader or a quorum had at the previous check. That
///   is stricter than the rule by which a leader with a slow disk leaves.
/// - The transfer waits while the voter has no link to a member that this leader reaches.
/// - In an idle cluster even a dead voter keeps up, so a probe precedes the last checks.
/// - A voter may fail only when it leads. So the pause after a transfer doubles each time.
public final class PriorityStepDown {

    private static final Log LOG = Log.of(PriorityStepDown.class);
    private static final int CHECKS_PER_TIMEOUT = 3;
    private static final int REQUIRED_CHECKS = 10 * CHECKS_PER_TIMEOUT;
    private static final int MAX_PAUSE_CHECKS = 3_600 * CHECKS_PER_TIMEOUT;

    private final LeaderPriorities priorities;
    private final Consumer<RaftEvent> raft;
    private final LongConsumer probe;
    private final long electionNs;
    /// How many checks in a row each preferred voter has passed in this term, by id.
    private Map<Long, Integer> passedChecks = Map.of();
    private long term;
    private long awaitedIndex;
    private long checksSinceTransfer;
    private int pauseChecks;
    private volatile long transferCount;

    /// @param probe appends an entry in the given term, and asks the members for new reports
    public PriorityStepDown(LeaderPriorities priorities, Consumer<RaftEvent> raft,
            LongConsumer probe, long electionTimeoutMs) {
        this.priorities = priorities;
        this.raft = raft;
        this.probe = probe;
        this.electionNs = TimeUnit.MILLISECONDS.toNanos(electionTimeoutMs);
    }

    /// Creates the loop, which only a member with a priority needs.
    public Loop loop() {
        return new PeriodicLoop(0, electionNs / CHECKS_PER_TIMEOUT, nowNs -> {
            var done = new CompletableFuture<Void>();
            raft.accept(new RaftEvent.Inspect(status -> {
                check(status, nowNs);
                done.complete(null);
            }));
            return done;
        });
    }

    /// How many transfers this member has begun because of priorities. Any thread.
    public long transferCount() {
        return transferCount;
    }

    private void check(Status status, long nowNs) {
        Map<Long, Integer> before = status.hardState().term() == term ? passedChecks : Map.of();
        passedChecks = new TreeMap<>();
        term = status.hardState().term();
        if (++checksSinceTransfer > pauseChecks) {
            priorities.unlessOutranked(term, () -> {
                status.peers().stream().filter(this::isCandidate).forEach(peer ->
                        passedChecks.put(peer.id(), before.getOrDefault(peer.id(), 0) + 1));
                passedChecks.keySet().stream().filter(id -> passedChecks.get(id) > REQUIRED_CHECKS)
                        .filter(this::confirmLinks)
                        .max(Comparator.comparingLong(priorities::rank))
                        .ifPresent(target -> transfer(target, nowNs));
            });
        }
        if (passedChecks.containsValue(REQUIRED_CHECKS - CHECKS_PER_TIMEOUT)) {
            probe.accept(term);
        }
        awaitedIndex = Math.max(status.indexes().durable(), status.hardState().commit());
    }

    private boolean isCandidate(Status.Peer peer) {
        return !peer.learner() && peer.match() >= awaitedIndex && priorities.isPreferred(peer.id());
    }

    /// A voter that fails here begins its checks again, so that a probe precedes any transfer.
    private boolean confirmLinks(long id) {
        List<Long> cutOff = priorities.cutOffBy(id);
        if (cutOff.isEmpty()) {
            return true;
        }
        passedChecks.replace(id, 0);
        LOG.warn("not transferring leadership to a member of higher priority, which has no link to"
                + " another member", "preferred-member-id", Long.toHexString(id),
                "unreached-member-id", Long.toHexString(cutOff.getFirst()),
                "next-step", "check the network between the peer URLs of these two members");
        return false;
    }

    private void transfer(long target, long nowNs) {
        pauseChecks = checksSinceTransfer > 2 * MAX_PAUSE_CHECKS
                ? REQUIRED_CHECKS : Math.clamp(2L * pauseChecks, REQUIRED_CHECKS, MAX_PAUSE_CHECKS);
        checksSinceTransfer = 0;
        transferCount = transferCount + 1;
        LOG.info("transferring leadership to a member of higher priority",
                "transferee-member-id", Long.toHexString(target), "transfers", transferCount);
        raft.accept(new RaftEvent.MoveLeader(
                target, nowNs + 2 * electionNs, Runnable::run, unused -> { }));
    }
}
