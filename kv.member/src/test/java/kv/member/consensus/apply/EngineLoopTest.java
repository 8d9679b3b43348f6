package kv.member.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageEngine;
import kv.member.loop.Clock;
import kv.member.loop.Stopwatch;
import kv.member.loop.Wakeup;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.mvcc.Headers;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import org.junit.jupiter.api.Test;

class EngineLoopTest {

    private static final long SECOND_NS = 1_000_000_000;
    private static final long HOUR_NS = 3600 * SECOND_NS;
    private static final long SYNC_BYTES = 1 << 20;

    private final List<Long> releasedIndexes = new ArrayList<>();
    private final List<Long> targetSizes = new ArrayList<>();
    private StorageEngine.Sizes sizes = new StorageEngine.Sizes(9, 9);
    private StorageEngine.Garbage garbage = StorageEngine.Garbage.NONE;

    @Test
    void seesSpaceThatTheEngineReleasesSecondsAfterACompactionAndThenRests() {
        EngineLoop loop = loopAfterCompaction();
        runUntil(loop, 3 * SECOND_NS);
        sizes = new StorageEngine.Sizes(9, 1);
        runUntil(loop, 4 * SECOND_NS);
        assertEquals(sizes, loop.sizes());
        runUntil(loop, 60 * SECOND_NS);
        assertMeasuresRarely(loop);
    }

    @Test
    void followsAnEngineThatFreesFilesForLongAfterATimedSync() {
        sizes = new StorageEngine.Sizes(9, 1);
        EngineLoop loop = loopAfterCompaction();
        for (int step = 1; step <= 8; step++) {
            runUntil(loop, HOUR_NS + 5 * step * SECOND_NS);
            sizes = new StorageEngine.Sizes(9 - step, 1);
        }
        runUntil(loop, 2 * HOUR_NS);
        assertEquals(sizes, loop.sizes());
        assertMeasuresRarely(loop);
    }

    @Test
    void reportsALackOfRoomUntilItHasBeenOverForAWhileAlsoWithoutWrites() {
        garbage = new StorageEngine.Garbage(7, 3);
        EngineLoop loop = loopAfterCompaction();
        runUntil(loop, 100 * SECOND_NS);
        assertEquals(garbage, loop.garbage());
        garbage = new StorageEngine.Garbage(2, 0);
        runUntil(loop, 110 * SECOND_NS);
        assertEquals(new StorageEngine.Garbage(2, 3), loop.garbage());
        runUntil(loop, 200 * SECOND_NS);
        assertEquals(garbage, loop.garbage());
        assertMeasuresRarely(loop);
    }

    @Test
    void seesSpaceThatTheEngineReleasesWhileTheMemberIsIdle() {
        EngineLoop loop = loopAfterCompaction();
        runUntil(loop, 2 * HOUR_NS);
        sizes = new StorageEngine.Sizes(9, 1);
        runUntil(loop, 2 * HOUR_NS + 10 * SECOND_NS);
        assertEquals(sizes, loop.sizes());
    }

    @Test
    void releasesTheLogAfterEntriesThatChangeNothing() {
        MvccStore store = store();
        EngineLoop loop = loop(store);
        for (int index = 1; index <= 9; index++) {
            applyWithoutChange(store, loop, index, SYNC_BYTES / 4);
        }
        assertEquals(List.of(4L, 8L), releasedIndexes);
    }

    @Test
    void releasesTheLogThatEarlierRunsHaveLeft() {
        MvccStore store = store();
        store.committer().countOldLog(SYNC_BYTES - 1500);
        EngineLoop loop = loop(store);
        for (int index = 1; index <= 4; index++) {
            applyWithoutChange(store, loop, index, 1000);
        }
        assertEquals(List.of(2L), releasedIndexes);
    }

    @Test
    void largeEntriesThatChangeNothingDoNotWaitForTheCommitInterval() {
        MvccStore store = store();
        WriteTxn txn = store.begin(1, 1);
        txn.end();
        assertFalse(store.sealIfDue(1));
        txn = store.begin(2, 1);
        txn.countEntryBytes(64 << 20);
        txn.end();
        assertTrue(store.sealIfDue(1));
    }

    @Test
    void givesEachEngineATargetBelowTheQuota() {
        EngineLoop loop = loop(store());
        loop.keepFilesBelowQuota(-1);
        loop.keepFilesBelowQuota(1000);
        loop.replaceBy(store().committer(), () -> { });
        assertEquals(List.of(Long.MAX_VALUE, 900L, 900L), targetSizes);
    }

    private static void applyWithoutChange(
            MvccStore store, EngineLoop loop, long index, long entryBytes) {
        WriteTxn txn = store.begin(index, 1);
        txn.countEntryBytes(entryBytes);
        txn.end();
        store.publish();
        store.seal();
        loop.doWork(0);
    }

    private static void assertMeasuresRarely(EngineLoop loop) {
        long nowNs = loop.nextDeadlineNs();
        loop.doWork(nowNs);
        assertEquals(nowNs + 10 * SECOND_NS, loop.nextDeadlineNs());
    }

    private MvccStore store() {
        return MvccStore.open(engine(), MvccOptions.defaults(), Headers.REVISION_ONLY);
    }

    private EngineLoop loop(MvccStore store) {
        Stopwatch times = new Stopwatch(Clock.SYSTEM, value -> { });
        return new EngineLoop(store.committer(),
                new EngineMeter(MetricRegistry.none(), times, times),
                new EngineLoop.SyncPolicy(100, HOUR_NS, SYNC_BYTES, HOUR_NS),
                () -> Long.MAX_VALUE, (at, unused) -> releasedIndexes.add(at.index()), Wakeup.NONE,
                Wakeup.NONE);
    }

    private EngineLoop loopAfterCompaction() {
        MvccStore store = store();
        EngineLoop loop = loop(store);
        WriteTxn txn = store.begin(1, 1);
        txn.compact(1);
        txn.end();
        store.publish();
        store.seal();
        boolean busy = true;
        while (busy) {
            busy = store.compactSlice() | loop.doWork(0) > 0;
        }
        return loop;
    }

    private static void runUntil(EngineLoop loop, long endNs) {
        while (loop.nextDeadlineNs() <= endNs) {
            loop.doWork(loop.nextDeadlineNs());
        }
    }

    private StorageEngine engine() {
        StorageEngine heap = new HeapEngine(HeapState.EMPTY);
        return (StorageEngine) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (proxy, method, arguments) ->
                        switch (method.getName()) {
                            case "sizes" -> sizes;
                            case "garbage" -> garbage;
                            case "setTargetSize" -> targetSizes.add((Long) arguments[0]);
                            case "sync" -> heap.lastCommit(); // as if the heap were durable
                            default -> method.invoke(heap, arguments);
                        });
    }
}
