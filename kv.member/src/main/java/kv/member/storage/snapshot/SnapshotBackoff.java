package kv.member.storage.snapshot;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import kv.member.cluster.Membership;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.raft.model.Message.InstallSnapshot;

/// Delays the snapshots for a member that keeps failing to receive them, for example because its
/// disk is too small. The Raft core asks again at once, so the leader would otherwise read and send
/// its data without end. The pause grows with the wasted bytes, so neither a single failure nor a
/// failed connection causes a pause. Any thread.
final class SnapshotBackoff {

    private static final Log LOG = Log.of(SnapshotBackoff.class);
    /// The pause has one second for each 64 MiB that the earlier attempts have wasted.
    private static final long WASTED_BYTES_PER_SECOND = 64 << 20;
    /// The pause stops growing when the attempts average this rate.
    private static final long MIN_BYTES_PER_SECOND = 1 << 20;
    private static final long MAX_PAUSE_SECONDS = TimeUnit.MINUTES.toSeconds(30);
    /// A reachable member without an attempt so long after its pause has caught up from the log.
    private static final long CAUGHT_UP_AFTER_NS = TimeUnit.MINUTES.toNanos(1);

    private final Supplier<Membership> membership;
    private final LongPredicate reachable;
    private final Clock clock;
    private final Map<Long, Failures> failuresByMember = new HashMap<>();

    /// The attempts for one member that have failed in a row.
    ///
    /// @param retrying whether a further attempt has begun
    private record Failures(long term, long wastedBytes, long pauseEndNs, boolean retrying) {
    }

    /// @param reachable whether messages reach the member with an id
    SnapshotBackoff(Supplier<Membership> membership, LongPredicate reachable, Clock clock) {
        this.membership = membership;
        this.reachable = reachable;
        this.clock = clock;
    }

    /// Whether the snapshot has to wait. A member that the quorum needs never waits.
    synchronized boolean isPaused(InstallSnapshot request) {
        Failures failures = failuresByMember.get(request.to());
        return failures != null && failures.term() == request.term()
                && clock.nowNs() - failures.pauseEndNs() < 0 && hasQuorumWithoutReceivers(request);
    }

    private boolean hasQuorumWithoutReceivers(InstallSnapshot request) {
        List<Long> voters = membership.get().voters();
        return voters.stream().filter(id -> id == request.from()
                || !needsSnapshot(id) && reachable.test(id)).count()
                > voters.size() / 2;
    }

    private boolean needsSnapshot(long id) {
        Failures failures = failuresByMember.get(id);
        return failures != null && (failures.retrying()
                || clock.nowNs() - failures.pauseEndNs() < CAUGHT_UP_AFTER_NS);
    }

    synchronized void onAttempt(InstallSnapshot request) {
        failuresByMember.computeIfPresent(request.to(), (id, failures) ->
                new Failures(failures.term(), failures.wastedBytes(), failures.pauseEndNs(), true));
    }

    synchronized void onArrived(InstallSnapshot request) {
        failuresByMember.remove(request.to());
    }

    /// @param readBytes how much of the snapshot the failed attempt has read
    synchronized void onFailed(InstallSnapshot request, long readBytes) {
        failuresByMember.keySet().removeIf(id -> membership.get().find(id).isEmpty());
        failuresByMember.values().removeIf(failures -> failures.term() != request.term());
        Failures earlier = failuresByMember.get(request.to());
        long wastedBytes = earlier == null ? 0 : earlier.wastedBytes();
        Duration pause = Duration.ofSeconds(Math.min(MAX_PAUSE_SECONDS,
                Math.min(wastedBytes / WASTED_BYTES_PER_SECOND, readBytes / MIN_BYTES_PER_SECOND)));
        failuresByMember.put(request.to(), new Failures(
                request.term(), wastedBytes + readBytes, clock.nowNs() + pause.toNanos(), false));
        if (pause.isPositive()) {
            LOG.warn("snapshots for a member keep failing, so the next one waits",
                    "remote-peer-id", Long.toHexString(request.to()), "pause", pause, "next-step",
                    "check the log and the disk of that member; move-leader ends the pause");
        }
    }
}
