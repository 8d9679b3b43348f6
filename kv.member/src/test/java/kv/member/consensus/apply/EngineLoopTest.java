package kv.member.consensus.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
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

    private StorageEngine.Sizes sizes = new StorageEngine.Sizes(9, 9);
    private StorageEngine.Garbage garbage = StorageEngine.Garbage.NONE;

    @Test
    void seesSpaceThatTheEngineReleasesSecondsAfterACompactionAndThenRests() {
        EngineLoop loop = compacted();
        runUntil(loop, 3 * SECOND_NS);
        sizes = new StorageEngine.Sizes(9, 1);
        runUntil(loop, 4 * SECOND_NS);
        assertEquals(sizes, loop.sizes());
        runUntil(loop, 60 * SECOND_NS);
        assertRests(loop);
    }

    @Test
    void followsAnEngineThatFreesFilesForLongAfterATimedSync() {
        sizes = new StorageEngine.Sizes(9, 1);
        EngineLoop loop = compacted();
        for (int step = 1; step <= 8; step++) {
            runUntil(loop, HOUR_NS + 5 * step * SECOND_NS);
            sizes = new StorageEngine.Sizes(9 - step, 1);
        }
        runUntil(loop, 2 * HOUR_NS);
        assertEquals(sizes, loop.sizes());
        assertRests(loop);
    }

    @Test
    void reportsALackOfRoomUntilItHasBeenOverForAWhileAlsoWithoutWrites() {
        garbage = new StorageEngine.Garbage(7, 3);
        EngineLoop loop = compacted();
        runUntil(loop, 100 * SECOND_NS);
        assertEquals(garbage, loop.garbage());
        garbage = new StorageEngine.Garbage(2, 0);
        runUntil(loop, 110 * SECOND_NS);
        assertEquals(new StorageEngine.Garbage(2, 3), loop.garbage());
        runUntil(loop, 200 * SECOND_NS);
        assertEquals(garbage, loop.garbage());
        assertRests(loop);
    }

    @Test
    void seesSpaceThatTheEngineReleasesWhileTheMemberIsIdle() {
        EngineLoop loop = compacted();
        runUntil(loop, 2 * HOUR_NS);
        sizes = new StorageEngine.Sizes(9, 1);
        runUntil(loop, 2 * HOUR_NS + 10 * SECOND_NS);
        assertEquals(sizes, loop.sizes());
    }

    private static void assertRests(EngineLoop loop) {
        long nowNs = loop.nextDeadlineNs();
        loop.doWork(nowNs);
        assertEquals(nowNs + 10 * SECOND_NS, loop.nextDeadlineNs());
    }

    private EngineLoop compacted() {
        MvccStore store = MvccStore.open(engine(), MvccOptions.defaults(), Headers.REVISION_ONLY);
        Stopwatch times = new Stopwatch(Clock.SYSTEM, _ -> { });
        EngineLoop loop = new EngineLoop(store.committer(),
                new EngineMeter(MetricRegistry.none(), times, times),
                new EngineLoop.SyncPolicy(100, HOUR_NS, 1 << 20, HOUR_NS),
                () -> 1, (_, _) -> { }, Wakeup.NONE, Wakeup.NONE);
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
                new Class<?>[] {StorageEngine.class}, (_, method, arguments) ->
                        switch (method.getName()) {
                            case "sizes" -> sizes;
                            case "garbage" -> garbage;
                            default -> method.invoke(heap, arguments);
                        });
    }
}
