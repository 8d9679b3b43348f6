package kv.member.consensus;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import kv.member.log.Log;
import kv.raft.RaftNode;
import kv.raft.Status;
import kv.raft.model.Outcome;
import kv.raft.model.Payload;

/// Transfers the leadership if the leader's disk is stalled, and another voter's disk is known to
/// be faster. Such a leader cannot serve its own clients, but nobody replaces it, because it still
/// sends heartbeats. Confined to kvd-raft.
///
/// 1. The leader *lags* while another voter has synced an entry that its own disk has not. One
///    voter is enough: the rest of a quorum may wait for entries from the stalled disk.
/// 2. Lag alone proves no stall: all disks may be slow and out of step, or may have paused a moment
///    after the others' last sync. So after each election timeout of lag, the leader proposes an
///    empty entry as a probe.
/// 3. If a voter syncs the probe in a small fraction of the time that the lag has lasted, the
///    leader transfers the leadership to that voter, unless the lag ends within a third of a
///    timeout. Disks that have paused together do not continue at the same moment.
///    If several voters have synced the probe by then, the one with the highest rank takes over.
final class SlowLeaderDisk {

    private static final Log LOG = Log.of(SlowLeaderDisk.class);
    /// How many times faster than the leader another voter must sync to get the leadership. On
    /// equal disks, a member that begins a new segment of its log needs several syncs in the time
    /// of one.
    private static final int MIN_SPEEDUP = 5;
    private static final Comparator<Status.Peer> BY_MATCH =
            Comparator.comparingLong(Status.Peer::match);

    private final RaftLoop.Timing timing;
    /// The index of an entry that another voter has synced. The leader lags until its own disk has
    /// synced that entry too.
    private long awaitedIndex;
    private int lagTicks;
    /// The index of the empty entry that measures the other voters' disks; 0 if none is in flight.
    private long probeIndex;
    private int probeTick;
    /// The value of `lagTicks` at which the leadership is transferred; 0 if no transfer is planned.
    private int transferTick;
    /// The index of the last probe that another voter has synced.
    private long syncedProbeIndex;
    private boolean transferring;
    private volatile LongUnaryOperator rank = unused -> 0;

    SlowLeaderDisk(RaftLoop.Timing timing) {
        this.timing = timing;
    }

    void setRank(LongUnaryOperator byMemberId) {
        rank = byMemberId;
    }

    /// Whether this leader has begun a leadership transfer while its disk lags, or has found a
    /// transfer in progress.
    boolean isTransferring() {
        return transferring;
    }

    /// Checks whether the leader's disk lags, and probes or transfers when due. Called for each
    /// tick.
    ///
    /// @param durable index of the newest entry on this member's disk
    void tick(RaftNode node, long durable) {
        Optional<Status.Peer> best = node.leadingTerm() == 0
                ? Optional.empty() : otherVoters(node).max(BY_MATCH);
        long ahead = best.map(Status.Peer::match).orElse(0L);
        if (best.isEmpty() || durable >= awaitedIndex) {
            awaitedIndex = ahead;
            lagTicks = 0;
            probeIndex = 0;
            transferTick = 0;
            transferring = false;
            return;
        }
        lagTicks++;
        if (lagTicks == transferTick) {
            transferLeadership(node, successor(node));
        } else if (probeIndex == 0) {
            probeIfDue(node);
        } else if (ahead >= probeIndex) {
            syncedProbeIndex = probeIndex;
            probeIndex = 0;
            if (MIN_SPEEDUP * (lagTicks - probeTick) <= lagTicks) {
                transferTick = lagTicks + Math.ceilDiv(timing.electionTicks(), 3);
            }
        }
    }

    private long successor(RaftNode node) {
        return otherVoters(node).max(
                Comparator.comparing((Status.Peer peer) -> peer.match() >= syncedProbeIndex)
                        .thenComparingLong(peer -> rank.applyAsLong(peer.id()))
                        .thenComparing(BY_MATCH)).orElseThrow().id();
    }

    private static Stream<Status.Peer> otherVoters(RaftNode node) {
        Status status = node.status();
        return status.peers().stream().filter(peer -> peer.id() != status.id() && !peer.learner());
    }

    private void probeIfDue(RaftNode node) {
        if (lagTicks % timing.electionTicks() != 0) {
            return;
        }
        if (node.propose(List.of(Payload.EMPTY)) instanceof Outcome.Accepted entry) {
            probeIndex = entry.lastIndex();
            probeTick = lagTicks;
        } else {
            transferring = true; // a requested transfer blocks all writes until it times out
        }
    }

    private void transferLeadership(RaftNode node, long target) {
        if (node.transferLeadership(target)) {
            transferring = true;
            LOG.warn("transferring leadership because the log's disk is stalled",
                    "stalled-for", Duration.ofNanos(lagTicks * timing.tickNs()),
                    "transferee-member-id", Long.toHexString(target));
        }
    }
}
