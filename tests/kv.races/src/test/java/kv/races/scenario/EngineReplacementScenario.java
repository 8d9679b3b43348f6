package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.spi.storage.StorageEngine;
import kv.member.loop.Wakeup;
import kv.member.storage.snapshot.RetiredEngines;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;
import kv.store.mvcc.EngineState;
import kv.store.mvcc.MvccStore;
import kv.store.range.RangeResult;

/// A snapshot replaces the engine while clients read. Each read succeeds, and the old engine is
/// closed after its last reader.
@Scenario(schedules = 400)
@PlantedBug(name = "closes the engine under a pin", in = "kv.store.mvcc.EngineState",
        replace = "&& keys.pins.unused()", with = "")
@PlantedBug(name = "grants pins on a replaced state", in = "kv.store.range.Pins",
        replace = "setFloor(Long.MAX_VALUE);", with = "")
public final class EngineReplacementScenario implements Runnable {

    private static final HeapState STORED = History.storedUpTo(2);
    private static final HeapState SNAPSHOT = History.storedUpTo(4);
    /// Long enough to close an unused engine, and too short to give up on its readers.
    private static final long LATER_NS = TimeUnit.SECONDS.toNanos(2);

    private final HeapEngine oldEngine = new HeapEngine(STORED);
    private final RunningStore running = new RunningStore(oldEngine, History.options());
    private final MvccStore store = running.store;
    private final RetiredEngines retired =
            new RetiredEngines(StorageEngine::close, running.clock, Wakeup.NONE);

    @Override
    public void run() {
        MvccStore.Prepared snapshot = store.prepare(new HeapEngine(SNAPSHOT), Optional.empty());
        running.commit(History.put(3));

        Threads.concurrently(() -> install(snapshot), this::read, this::read);

        running.close();
        retired.doWork(LATER_NS);
        assertThrows(IllegalStateException.class, oldEngine::lastCommit, "the engine is open");
        History.assertValueAt(4, store.view().range(History.get(0)));
    }

    /// The steps of `SnapshotInstall`, without its files.
    private void install(MvccStore.Prepared snapshot) {
        EngineState old = running.afterApply(() -> {
            store.seal();
            return store.replaceBy(snapshot);
        });
        CompletableFuture.runAsync(() -> {
            running.engine.replaceBy(store.committer(), () -> { });
            retired.add(old);
            retired.doWork(0);
            retired.doWork(LATER_NS);
        }, running.engine::run).join();
    }

    private void read() {
        History.assertValueAt(2, store.view().range(History.get(2)));
        RangeResult newest = store.view().range(History.get(0));
        History.assertValueAt(newest.revision(), newest);
    }
}
