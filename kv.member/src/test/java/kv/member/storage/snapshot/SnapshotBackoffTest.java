package kv.member.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kv.member.cluster.Membership;
import kv.member.loop.Clock;
import kv.raft.model.ConfState;
import kv.raft.model.Message.InstallSnapshot;
import kv.raft.model.SnapshotMeta;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.Test;

/// Member 1 leads three voters, and sends snapshots to member 2.
class SnapshotBackoffTest implements Clock {

    private static final long GIB = 1L << 30;
    private static final InstallSnapshot REQUEST = request(2, 5);

    private final Membership members = Membership.of(LongStream.of(1, 2, 3)
            .mapToObj(id -> new MemberRow(id, List.of(), false, "", List.of())).toList(),
            List.of(), "");
    private Set<Long> reachable = Set.of(2L, 3L);
    private final SnapshotBackoff backoff =
            new SnapshotBackoff(() -> members, id -> reachable.contains(id), this);
    private long nowSeconds;

    private static InstallSnapshot request(long to, long term) {
        return new InstallSnapshot(to, 1, term, new SnapshotMeta(9, 1, ConfState.EMPTY));
    }

    @Override
    public long nowNs() {
        return TimeUnit.SECONDS.toNanos(nowSeconds);
    }

    @Override
    public long unixMs() {
        return 0;
    }

    private long pauseSecondsAfterFailure(long readBytes) {
        backoff.onFailed(REQUEST, readBytes);
        long startSeconds = nowSeconds;
        while (backoff.isPaused(REQUEST)) {
            nowSeconds++;
        }
        return nowSeconds - startSeconds;
    }

    @Test
    void thePauseFollowsTheWastedBytesUntilASnapshotArrives() {
        assertEquals(List.of(0L, 16L, 32L, 1_632L, 1_800L, 1_024L, 0L),
                Stream.of(GIB, GIB, 100 * GIB, 100 * GIB, 100 * GIB, GIB, 0L)
                        .map(this::pauseSecondsAfterFailure).toList());

        backoff.onArrived(REQUEST);
        assertEquals(0, pauseSecondsAfterFailure(GIB));
    }

    @Test
    void aMemberThatHasCaughtUpFromTheLogCountsForTheQuorumAgain() {
        backoff.onFailed(request(3, 5), 0);
        nowSeconds += 60;
        backoff.onFailed(REQUEST, GIB);
        backoff.onFailed(REQUEST, GIB);
        assertTrue(backoff.isPaused(REQUEST));

        backoff.onAttempt(request(3, 5));
        assertFalse(backoff.isPaused(REQUEST), "member 3 is receiving a snapshot");
    }

    @Test
    void aNewTermOrTheNeedForAQuorumEndsThePause() {
        backoff.onFailed(REQUEST, GIB);
        backoff.onFailed(REQUEST, GIB);
        assertTrue(backoff.isPaused(REQUEST));
        assertFalse(backoff.isPaused(request(2, 6)));

        reachable = Set.of(2L);
        assertFalse(backoff.isPaused(REQUEST), "member 3 is down");

        reachable = Set.of(2L, 3L);
        backoff.onFailed(request(3, 5), 0);
        assertFalse(backoff.isPaused(REQUEST), "member 3 needs a snapshot too");
    }
}
