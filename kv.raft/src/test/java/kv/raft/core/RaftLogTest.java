package kv.raft.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.EntryId;
import kv.raft.model.EntryKind;
import kv.raft.model.InvariantError;
import kv.raft.model.LogStorage;
import kv.raft.model.LogStorage.Compacted;
import kv.raft.model.LogStorage.Loaded;
import kv.raft.model.Payload;
import kv.raft.model.SnapshotMeta;
import kv.raft.testing.MemoryLog;
import org.junit.jupiter.api.Test;

class RaftLogTest {

    private static final long ENTRY_BYTES = entries(1, 1, 1).getFirst().sizeBytes();

    private final MemoryLog disk = new MemoryLog();

    @Test
    void aStorageThatLacksCommittedOrUnappliedEntriesIsRefused() {
        disk.append(entries(1, 1, 4));
        disk.compact(2);
        assertThrows(InvariantError.class, () -> open(5, 2));
        assertThrows(InvariantError.class, () -> open(4, 1));
    }

    @Test
    void compactingAnUnappliedEntryStopsTheMember() {
        disk.append(entries(1, 1, 4));
        RaftLog log = open(4, 1);
        disk.compact(2);
        assertEquals("entry 2 was compacted before it was applied",
                assertThrows(InvariantError.class, log::takeCommitted).getMessage());
    }

    @Test
    void theNewestCommittedEntryIsNeverReplaced() {
        disk.append(entries(1, 1, 3));
        RaftLog log = open(2, 0);
        assertThrows(InvariantError.class, () -> log.merge(entries(2, 2, 3)));
    }

    @Test
    void entriesAfterAGapAreRefused() {
        RaftLog log = open(0, 0);
        assertThrows(InvariantError.class, () -> log.merge(entries(1, 2, 2)));
    }

    @Test
    void aSnapshotHidesTheOldLogBeforeItIsDurable() {
        disk.append(entries(1, 1, 3));
        RaftLog log = open(0, 0);
        log.restore(snapshot(5));
        assertEquals(LogStorage.UNKNOWN_TERM, log.term(3));
        assertEquals(new Compacted(), log.entries(3, Long.MAX_VALUE));
        assertEquals(snapshot(5), log.snapshot());
    }

    @Test
    void aSnapshotIsWrittenOnce() {
        RaftLog log = open(0, 0);
        log.restore(snapshot(5));
        assertTrue(log.hasUnwritten());
        assertEquals(snapshot(5), log.takeSnapshot());
        assertFalse(log.hasUnwritten());
        assertEquals(SnapshotMeta.NONE, log.takeSnapshot());
    }

    @Test
    void theWriteOfAnOlderSnapshotDoesNotMakeANewerOneDurable() {
        RaftLog log = open(0, 0);
        log.restore(snapshot(5));
        log.takeSnapshot();
        log.restore(snapshot(8));
        log.snapshotStable(5);
        assertEquals(snapshot(8), log.takeSnapshot());
    }

    @Test
    void theSearchForAMatchEndsAtTheLastCompactedEntry() {
        disk.append(entries(3, 1, 5));
        disk.compact(2);
        assertEquals(new EntryId(3, 2), open(2, 2).newestUpTo(5, 1));
    }

    @Test
    void aMessageIsFilledExactlyToItsLimit() {
        RaftLog log = open(0, 0);
        log.merge(entries(1, 1, 3));
        assertEquals(new Loaded(entries(1, 1, 2)), log.entries(1, 2 * ENTRY_BYTES));
    }

    @Test
    void nothingMoreIsAppliedAtTheLimitOfBytes() {
        disk.append(entries(1, 1, 3));
        RaftLog log = new RaftLog(disk, 3, 0, 2 * ENTRY_BYTES);
        assertEquals(entries(1, 1, 2), log.takeCommitted());
        assertEquals(List.of(), log.takeCommitted());
    }

    /// The backlog of unwritten entries first stays short, and then grows.
    @Test
    void unwrittenEntriesAreKeptHoweverFarTheDiskLags() {
        RaftLog log = open(0, 0);
        for (long last = 1; last <= 300; last++) {
            log.append(entries(1, last, last).getFirst());
            log.stableTo(Math.min(last - 10, 150));
            long first = log.durableIndex() + 1;
            assertEquals(new Loaded(entries(1, first, last)), log.entries(first, Long.MAX_VALUE));
        }
    }

    private RaftLog open(long commit, long applied) {
        return new RaftLog(disk, commit, applied, Long.MAX_VALUE);
    }

    private static SnapshotMeta snapshot(long index) {
        return new SnapshotMeta(index, 2, ConfState.ofVoters(1, 2, 3));
    }

    private static List<Entry> entries(long term, long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(index -> new Entry(term, index, EntryKind.NORMAL, Payload.EMPTY))
                .toList();
    }
}
