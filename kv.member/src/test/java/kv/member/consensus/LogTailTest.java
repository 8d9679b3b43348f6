package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.consensus.command.CommandPayload;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.raft.model.HardState;
import kv.raft.model.InvariantError;
import kv.raft.model.LogStorage;
import kv.raft.model.Payload;
import kv.raft.model.SnapshotMeta;
import kv.store.wal.WalPosition;
import org.junit.jupiter.api.Test;

class LogTailTest {

    private static final long NO_LIMIT = Long.MAX_VALUE;

    private static LogTail tail(long limitBytes, Entry... entries) {
        return new LogTail(new LogStorage.InitialState(HardState.EMPTY, ConfState.EMPTY),
                new SnapshotMeta(3, 1, ConfState.EMPTY), List.of(entries), limitBytes);
    }

    private static Entry entry(long index, long term) {
        return new Entry(term, index, EntryKind.NORMAL, CommandPayload.ofBytes(new byte[10]));
    }

    private static List<Long> indexes(LogStorage.Slice slice) {
        return assertInstanceOf(LogStorage.Loaded.class, slice).entries().stream()
                .map(Entry::index).toList();
    }

    @Test
    void knowsTheTermOfItsBaseAndOfEveryEntry() {
        LogTail log = tail(NO_LIMIT, entry(4, 1), entry(5, 2), entry(6, 2));

        assertEquals(List.of(-1L, 1L, 1L, 2L, 2L, -1L),
                LongStream.rangeClosed(2, 7).map(log::term).boxed().toList());
        assertEquals(4, log.firstIndex());
        assertEquals(6, log.lastIndex());
    }

    @Test
    void aTermBeginsWithTheCommandForTheEndOfTheLog() {
        LogTail log = tail(NO_LIMIT);
        assertEquals(Payload.EMPTY, log.firstPayloadAfter(3));

        var command = InternalRaftRequest.newBuilder().setID(7).build();
        log.beginTermsWith(last -> Optional.of(command).filter(any -> last == 3));
        assertEquals(command, ((CommandPayload) log.firstPayloadAfter(3)).decoded());
        assertEquals(Payload.EMPTY, log.firstPayloadAfter(4));
    }

    @Test
    void hidesWithheldEntriesOnceTheyAreApplied() {
        LogTail log = tail(NO_LIMIT, entry(4, 1), entry(5, 2), entry(6, 2));
        log.withhold(() -> 5);
        log.applied(4);
        assertEquals(List.of(5L, 6L), indexes(log.entries(5, 7, NO_LIMIT)));

        log.applied(6);
        assertInstanceOf(LogStorage.Compacted.class, log.entries(5, 7, NO_LIMIT));
        assertEquals(new SnapshotMeta(5, 2, ConfState.EMPTY), log.snapshot());
        assertEquals(List.of(6L), indexes(log.entries(6, 7, NO_LIMIT)));
    }

    @Test
    void returnsEntriesUpToTheLimitButAtLeastOne() {
        LogTail log = tail(NO_LIMIT, entry(4, 1), entry(5, 1), entry(6, 1));
        long one = entry(4, 1).sizeBytes();

        assertEquals(List.of(4L, 5L), indexes(log.entries(4, 7, 2 * one)));
        assertEquals(List.of(5L), indexes(log.entries(5, 7, 1)));
    }

    @Test
    void anEntryReplacesEverythingFromItsIndexOn() {
        LogTail log = tail(NO_LIMIT, entry(4, 1), entry(5, 1), entry(6, 1));
        log.append(List.of(entry(5, 3)));

        assertEquals(5, log.lastIndex());
        assertEquals(3, log.term(5));
        assertEquals(LogStorage.UNKNOWN_TERM, log.term(6));
    }

    @Test
    void evictsAppliedEntriesAboveTheLimitButKeepsTheirTerms() {
        LogTail log = tail(0, entry(4, 1), entry(5, 2), entry(6, 2));
        log.applied(5);

        assertInstanceOf(LogStorage.NotLoaded.class, log.entries(5, 7, NO_LIMIT));
        assertEquals(List.of(6L), indexes(log.entries(6, 7, NO_LIMIT)));
        assertEquals(2, log.term(5));
    }

    @Test
    void evictsCommittedEntriesThatWaitAndNeverForgetsThem() {
        LogTail log = tail(0, entry(4, 1), entry(5, 2), entry(6, 2), entry(7, 2));
        log.limitBacklog(0);
        log.applied(4);
        log.committed(6);
        assertEquals(entry(7, 2).sizeBytes(), log.heldBytes());

        log.entries(4, 8, NO_LIMIT);
        log.takeMissing();
        log.loaded(List.of());
        assertInstanceOf(LogStorage.Compacted.class, log.entries(4, 8, NO_LIMIT));
        assertInstanceOf(LogStorage.NotLoaded.class, log.entries(5, 8, NO_LIMIT));
        assertEquals(new LogTail.Missing(5, 7, NO_LIMIT), log.takeMissing());
    }

    @Test
    void compactedEntriesAreGone() {
        LogTail log = tail(NO_LIMIT, entry(4, 1), entry(5, 2), entry(6, 2));
        log.compact(new SnapshotMeta(5, 2, ConfState.EMPTY));

        assertInstanceOf(LogStorage.Compacted.class, log.entries(5, 7, NO_LIMIT));
        assertEquals(6, log.firstIndex());
        assertEquals(2, log.term(5));
        assertEquals(LogStorage.UNKNOWN_TERM, log.term(4));
    }

    @Test
    void aGapIsAnInvariantError() {
        LogTail log = tail(NO_LIMIT, entry(4, 1));

        assertThrows(InvariantError.class, () -> log.append(List.of(entry(6, 1))));
    }

    @Test
    void evictedEntriesAreLoadedOnce() {
        LogTail log = tail(0, entry(4, 1), entry(5, 2), entry(6, 2));
        log.applied(6);

        log.entries(4, 7, NO_LIMIT);
        assertEquals(new LogTail.Missing(4, 7, NO_LIMIT), log.takeMissing());
        log.entries(4, 7, NO_LIMIT);
        assertNull(log.takeMissing(), "it is being read");
        log.loaded(List.of(entry(4, 1), entry(5, 2)));
        assertEquals(List.of(4L, 5L), indexes(log.entries(4, 7, NO_LIMIT)));
        assertEquals(List.of(5L), indexes(log.entries(5, 7, 1)));
        assertInstanceOf(LogStorage.NotLoaded.class, log.entries(6, 7, NO_LIMIT));
    }

    @Test
    void entriesOfDeletedSegmentsAreCompacted() {
        LogTail log = tail(0, entry(4, 1), entry(5, 2));
        log.applied(5);
        log.entries(4, 6, NO_LIMIT);
        log.takeMissing();

        log.loaded(List.of());
        assertInstanceOf(LogStorage.Compacted.class, log.entries(4, 6, NO_LIMIT));
        assertEquals(2, log.term(5));
    }

    @Test
    void reachesBackToTheFirstEntryOfTheSegments() {
        LogTail log = LogTail.reachingBack(tail(NO_LIMIT),
                List.of(new WalPosition(1, 1), new WalPosition(3, 2)), new WalPosition(5, 2),
                List.of(entry(6, 3)));

        assertEquals(1, log.firstIndex());
        assertEquals(List.of(0L, 1L, 1L, 2L, 2L, 2L, 3L),
                LongStream.rangeClosed(0, 6).map(log::term).boxed().toList());
        assertInstanceOf(LogStorage.NotLoaded.class, log.entries(2, 7, NO_LIMIT));
        assertEquals(List.of(6L), indexes(log.entries(6, 7, NO_LIMIT)));
    }

    @Test
    void theFirstEntryOfACutLogIsItsBase() {
        LogTail log = LogTail.reachingBack(tail(NO_LIMIT), List.of(new WalPosition(4, 2)),
                new WalPosition(5, 2), List.of(entry(6, 3)));

        assertEquals(5, log.firstIndex());
        assertEquals(2, log.term(4));
        assertEquals(LogStorage.UNKNOWN_TERM, log.term(3));
    }

    /// A list of all entries is the model. The memory wraps around and grows on the way.
    @Test
    void agreesWithAListThroughAppendsReplacementsEvictionsAndCuts() {
        LogTail log = tail(1_500L * entry(1, 1).sizeBytes());
        List<Entry> model = new ArrayList<>(List.of(entry(0, 0), entry(1, 1), entry(2, 1),
                entry(3, 1)));
        for (int round = 1; round <= 12; round++) {
            int replaced = round == 1 ? 0 : 7;
            model.subList(model.size() - replaced, model.size()).clear();
            int from = model.size();
            while (model.size() < from + 300) {
                model.add(entry(model.size(), 2 * round + (model.size() > from + 295 ? 1 : 0)));
            }
            log.append(model.subList(from, model.size()));
            log.applied(from - 1);
            int base = Math.min(from - 1, 40 * round);
            log.compact(new SnapshotMeta(base, model.get(base).term(), ConfState.EMPTY));

            int floor = Math.max(base + 1, model.size() - 1_500);
            assertEquals(new LogStorage.Loaded(model.subList(floor, model.size())),
                    log.entries(floor, model.size(), NO_LIMIT));
            assertEquals((model.size() - floor) * entry(1, 1).sizeBytes(), log.heldBytes());
            model.subList(base, model.size())
                    .forEach(entry -> assertEquals(entry.term(), log.term(entry.index())));
        }
    }

    @Test
    void aSnapshotReplacesAllEntriesAndWhatWasToBeLoaded() {
        LogTail log = tail(0, entry(4, 1), entry(5, 1));
        log.applied(4);
        log.entries(4, 5, NO_LIMIT);
        var snapshot = new SnapshotMeta(9, 2, ConfState.EMPTY);

        log.beginAnew(snapshot);

        assertNull(log.takeMissing());
        log.loaded(List.of());
        assertEquals(snapshot, log.snapshot());
        assertEquals(List.of(9L, 0L), List.of(log.appliedIndex(), log.heldBytes()));
        assertThrows(InvariantError.class, () -> log.append(List.of(entry(9, 2))));
    }

    @Test
    void entriesBeforeTheStartAreReadFromTheSegmentsAlthoughNoneIsInMemory() {
        LogTail log = LogTail.reachingBack(tail(NO_LIMIT), List.of(new WalPosition(1, 1)),
                new WalPosition(3, 1), List.of());

        assertInstanceOf(LogStorage.NotLoaded.class, log.entries(3, 4, NO_LIMIT));
    }

    @Test
    void theTermsOfReplacedEntriesAreForgotten() {
        LogTail log = tail(NO_LIMIT, entry(4, 1), entry(5, 1), entry(6, 3));

        log.append(List.of(entry(5, 3)));

        assertEquals(3, log.term(5));
    }

    @Test
    void anOlderCutChangesNothing() {
        LogTail log = tail(NO_LIMIT, entry(4, 1));

        log.compact(new SnapshotMeta(2, -1, ConfState.EMPTY));
        log.compact(new SnapshotMeta(3, 1, ConfState.ofVoters(1)));

        assertEquals(new SnapshotMeta(3, 1, ConfState.EMPTY), log.snapshot());
        assertEquals(3, log.appliedIndex());
    }

    @Test
    void hidesWithheldEntriesAtOnceIfTheyAreApplied() {
        LogTail log = tail(NO_LIMIT, entry(4, 1), entry(5, 1));
        log.applied(4);

        log.withhold(() -> 4);

        assertEquals(5, log.firstIndex());
    }

    @Test
    void deletedSegmentsTakeNoEntryThatIsStillInMemory() {
        LogTail log = tail(entry(1, 1).sizeBytes(), entry(4, 1), entry(5, 1));
        log.applied(5);

        log.loaded(List.of());

        assertEquals(List.of(5L), indexes(log.entries(5, 6, NO_LIMIT)));
    }

    @Test
    void theOnlyEntryOfACutLogIsItsBase() {
        var only = new WalPosition(3, 1);

        LogTail log = LogTail.reachingBack(tail(NO_LIMIT), List.of(only), only, List.of());

        assertEquals(List.of(4L, 1L), List.of(log.firstIndex(), log.term(3)));
    }

    @Test
    void returnsOfLoadedEntriesOnlyThoseInTheRangeAndTheLimit() {
        int size = entry(1, 1).sizeBytes();
        LogTail log = evicted(NO_LIMIT, 11);
        log.loaded(List.of(entry(9, 1)));
        log.loaded(List.of(entry(5, 1), entry(6, 1), entry(7, 1), entry(8, 1)));

        assertEquals(List.of(6L, 7L), indexes(log.entries(6, 8, NO_LIMIT)));
        assertEquals(List.of(6L, 7L), indexes(log.entries(6, 9, 2L * size)));
        assertEquals(List.of(6L), indexes(log.entries(6, 9, 1)));
        assertInstanceOf(LogStorage.NotLoaded.class, log.entries(4, 9, NO_LIMIT));
        assertEquals(List.of(9L), indexes(log.entries(9, 12, NO_LIMIT)));
        assertInstanceOf(LogStorage.NotLoaded.class, log.entries(11, 12, NO_LIMIT));
    }

    @Test
    void keepsTheLatestLoadsWithinItsLimitsButAlwaysTheLast() {
        int size = entry(1, 1).sizeBytes();
        assertEquals(size, heldAfterTenLoads(0));
        assertEquals(3 * size, heldAfterTenLoads(3L * size));
        assertEquals(8 * size, heldAfterTenLoads(NO_LIMIT));
    }

    private static long heldAfterTenLoads(long limitBytes) {
        LogTail log = evicted(limitBytes, 13);
        LongStream.rangeClosed(4, 13).forEach(index -> log.loaded(List.of(entry(index, 1))));
        return log.heldBytes();
    }

    /// A log whose entries up to `last` are only in the segments.
    private static LogTail evicted(long limitBytes, long last) {
        LogTail log = tail(limitBytes);
        log.appendOnDisk(List.of(new WalPosition(last, 1)));
        return log;
    }
}
