package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kv.raft.Status;
import kv.raft.Status.Flow;
import kv.raft.Status.Peer;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.raft.model.HardState;
import kv.raft.model.Payload;
import kv.raft.model.SoftState;
import org.junit.jupiter.api.Test;

/// A leader with one other member, whose log is truncated after each entry.
class LogRetentionTest {

    private static final long LEAST = 5_000;
    private static final long FAR = LogRetention.MAX_ENTRIES + LEAST;

    private final LogRetention catchUp = new LogRetention(LEAST, 1);
    private long storedBytes = LogRetention.SMALL_SNAPSHOT_BYTES;

    private record Sized(int sizeBytes) implements Payload {
    }

    private long cut(long index, Flow flow, long match, long next, boolean active) {
        Peer other = new Peer(2, match, next, flow, active, false);
        return catchUp.keepAfter(index, storedBytes, new Status(1,
                new SoftState(1, SoftState.RoleKind.LEADER), HardState.EMPTY,
                new Status.Indexes(1, index, index, index), ConfState.ofVoters(1, 2),
                List.of(new Peer(1, index, index + 1, Flow.REPLICATE, true, false), other)));
    }

    @Test
    void keepsTheEntriesThatAnActiveMemberNeeds() {
        assertEquals(95_000, cut(100_000, Flow.REPLICATE, 99_000, 99_001, true));
        assertEquals(10, cut(100_000, Flow.REPLICATE, 10, 11, true));
        assertEquals(LEAST, cut(FAR, Flow.REPLICATE, 10, 11, true), "up to a limit");
    }

    @Test
    void keepsEntriesForAnInactiveMemberUntilASnapshotIsSmaller() {
        storedBytes += 3_500;
        for (int i = 1; i <= 10; i++) {
            catchUp.wrote(List.of(new Entry(1, i, EntryKind.NORMAL, new Sized(1_000))));
            long match = Math.min(i, 4) * 10_000;
            assertEquals(i > 4 && i <= 7 ? match : i * 10_000 - LEAST,
                    cut(i * 10_000, Flow.PROBE, match, match + 1, i <= 4));
        }
    }

    @Test
    void keepsNothingForAnInactiveMemberOfASmallStore() {
        assertEquals(95_000, cut(100_000, Flow.PROBE, 10, 11, false));
    }

    @Test
    void keepsEntriesBetweenACheckOfTheQuorumAndTheNextResponse() {
        catchUp.heard(2);
        catchUp.tick();
        assertEquals(10, cut(100_000, Flow.REPLICATE, 10, 11, false));
        assertEquals(95_000, cut(100_000, Flow.REFUSED, 10, 11, false));
        catchUp.tick();
        assertEquals(95_000, cut(100_000, Flow.REPLICATE, 10, 11, false));
    }

    /// While a snapshot is being sent, a million more entries may be written. If the leader did not
    /// keep them, the member would need another snapshot immediately, and would never catch up.
    @Test
    void keepsAllThatFollowsASnapshotUntilTheMemberHasCaughtUp() {
        assertEquals(10, cut(100_000, Flow.SNAPSHOT, 0, 11, true));
        assertEquals(10, cut(10 + FAR, Flow.SNAPSHOT, 0, 11, true));
        assertEquals(20, cut(20 + FAR, Flow.REPLICATE, 20, 21, true));
        assertEquals(FAR, cut(FAR + LEAST, Flow.REPLICATE, FAR, FAR + 1, true));
        assertEquals(3 * FAR - LogRetention.MAX_ENTRIES,
                cut(3 * FAR, Flow.REPLICATE, FAR, FAR + 1, true), "it lags anew");
    }

    @Test
    void neverKeepsMoreBytesThanTheLimit() {
        for (int i = 1; i <= 10; i++) {
            catchUp.wrote(List.of(new Entry(1, i, EntryKind.NORMAL, new Sized(1 << 30))));
            long kept = cut(i * 10_000, Flow.SNAPSHOT, 0, 1, true);
            assertEquals(Math.max(0, i - 4) * 10_000, kept);
        }
    }
}
