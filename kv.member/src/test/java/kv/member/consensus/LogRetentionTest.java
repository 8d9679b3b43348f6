package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.raft.Status;
import kv.raft.Status.Flow;
import kv.raft.Status.Peer;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.raft.model.HardState;
import kv.raft.model.Payload;
import kv.raft.model.SnapshotMeta;
import kv.raft.model.SoftState;
import org.junit.jupiter.api.Test;

/// A leader with one other member. Each entry has 1 MiB, so a segment has 64 entries.
class LogRetentionTest {

    private static final int MIB = 1 << 20;
    private static final long LEAST = 10;
    private static final long SEGMENT = 64;

    private LogRetention retention =
            new LogRetention(new LogRetention.Sizes(LEAST, SEGMENT * MIB, 0), 0);
    private long storedBytes;
    private long freeBytes = Long.MAX_VALUE;
    private boolean responds = true;
    private long base;
    private long last;

    private record Sized(int sizeBytes) implements Payload {
    }

    /// Writes up to an index and cuts there. Returns the newest entry that is dropped.
    private long cut(long index, Flow flow, long match, long next) {
        Payload payload = new Sized(MIB - LogRetention.FRAMING_BYTES
                - new Entry(1, 1, EntryKind.NORMAL, Payload.EMPTY).sizeBytes());
        while (last < index) {
            retention.wrote(List.of(new Entry(1, ++last, EntryKind.NORMAL, payload)));
        }
        ConfState voters = ConfState.ofVoters(1, 2);
        base = Math.max(base, retention.keepAfter(
                new RaftEvent.Synced(new SnapshotMeta(index, 1, voters), storedBytes, freeBytes),
                new Status(1, new SoftState(1, SoftState.RoleKind.LEADER), HardState.EMPTY,
                        new Status.Indexes(base + 1, index, index, index), voters,
                        List.of(new Peer(1, index, index + 1, Flow.REPLICATE, true, false),
                                new Peer(2, match, next, flow, responds, false)))));
        return base;
    }

    @Test
    void keepsOnlyTheCatchUpEntriesIfNobodyIsBehind() {
        assertEquals(100 - LEAST, cut(100, Flow.REPLICATE, 100, 101));
    }

    @Test
    void keepsWhatAMemberLacksUntilASnapshotIsSmaller() {
        storedBytes = 100L * MIB;
        long cheap = 50 + 100 + SEGMENT + LEAST;
        assertEquals(50 - LEAST, cut(cheap, Flow.REPLICATE, 50, 60));
        assertEquals(cheap + 1 - LEAST, cut(cheap + 1, Flow.REPLICATE, 50, 60));
        assertEquals(cheap + 2 - LEAST, cut(cheap + 2, Flow.REPLICATE, 50, 60), "it is too late");
    }

    @Test
    void aSmallStoreKeepsNothingForAMemberThatNeitherAdvancesNorResponds() {
        responds = false;
        assertEquals(20 - LEAST, cut(50, Flow.REPLICATE, 20, 50));
        assertEquals(30 - LEAST, cut(60, Flow.REPLICATE, 30, 60));
        assertEquals(70 - LEAST, cut(70, Flow.REPLICATE, 30, 70));
    }

    @Test
    void aLargeStoreKeepsWhatAMemberMissesDuringARestart() {
        responds = false;
        storedBytes = 1_000L * MIB;
        assertEquals(50 - LEAST, cut(100, Flow.PROBE, 50, 51));
        assertEquals(50 - LEAST, cut(900, Flow.PROBE, 50, 51));
    }

    @Test
    void followsTheProgressOfAMemberThatStaysBehind() {
        for (long index = 100; index < 1_000; index += 50) {
            assertEquals(index - 60 - LEAST, cut(index, Flow.REPLICATE, index - 60, index));
        }
    }

    @Test
    void aNewLeaderKeepsItsEntriesForAMemberThatItHasNeverHeard() {
        assertEquals(50 - LEAST, cut(100, Flow.PROBE, 0, 51));
    }

    @Test
    void keepsNothingForAMemberThatHasLostItsLog() {
        assertEquals(100 - LEAST, cut(100, Flow.REFUSED, 50, 51));
    }

    /// Otherwise the member would need another snapshot at once, and would never catch up.
    @Test
    void keepsWhatFollowsASnapshotWhileItIsSentAndInstalled() {
        storedBytes = 1_000L * MIB;
        assertEquals(90, cut(100, Flow.REFUSED, 0, 1));
        assertEquals(90, cut(500, Flow.SNAPSHOT, 0, 91));
        assertEquals(90, cut(900, Flow.PROBE, 0, 91));
        assertEquals(100 - LEAST, cut(1_000, Flow.REPLICATE, 100, 101));
    }

    @Test
    void neverKeepsMoreThanTheLimit() {
        storedBytes = 2 * LogRetention.MAX_BYTES;
        assertEquals(5_000 - LogRetention.MAX_BYTES / MIB, cut(5_000, Flow.SNAPSHOT, 0, 1));
    }

    @Test
    void aLargeStoreKeepsUpToHalfOfItsSizeDuringASnapshot() {
        storedBytes = 100_000L * MIB;
        assertEquals(0, cut(40_000, Flow.SNAPSHOT, 0, 1));
        assertEquals(10_000, cut(60_000, Flow.SNAPSHOT, 0, 1));
    }

    @Test
    void leavesHalfOfTheSpareSpaceFree() {
        storedBytes = 1_000L * MIB;
        freeBytes = (4 * SEGMENT + 100) * MIB;
        assertEquals(500 - (500 + 100) / 2, cut(500, Flow.SNAPSHOT, 0, 1));
    }

    @Test
    void aFullDiskAlsoLimitsTheCatchUpEntries() {
        retention = new LogRetention(new LogRetention.Sizes(5_000, SEGMENT * MIB, 0), 0);
        freeBytes = 0;
        assertEquals(100 - SEGMENT / 4, cut(100, Flow.REPLICATE, 100, 101));
    }

    @Test
    void countsTheLogOfAnEarlierStart() {
        retention = new LogRetention(
                new LogRetention.Sizes(5_000, SEGMENT * MIB, LogRetention.MAX_BYTES), 100);
        last = 100;
        assertEquals(100, cut(101, Flow.REPLICATE, 101, 102));
    }

    @Test
    void neverDropsEntriesAfterThoseThatTheEngineHasSynced() {
        cut(500, Flow.REPLICATE, 500, 501);
        base = 0;
        assertTrue(cut(100, Flow.REPLICATE, 500, 501) <= 100);
    }
}
