package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.plugin.storage.heap.HeapState;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;
import kv.store.range.RangeResult;

/// Clients read while puts go from kvd-apply to the engine, and a compaction deletes old rows. A
/// read gives the right value. Only a read of an old revision may be refused as compacted.
@Scenario(schedules = 400)
@PlantedBug(name = "compacts under a pin", in = "kv.store.range.Pins",
        replace = "return lowest != null && lowest.getKey() < bound;", with = "return false;")
@PlantedBug(name = "drops a batch before the engine has it", in = "kv.store.engine.EngineCommitter",
        replace = "engine.commit(EngineBatch.of(batch, engine.lastCommit()));"
                + " batches.committed(batch);",
        with = "batches.committed(batch);"
                + " engine.commit(EngineBatch.of(batch, engine.lastCommit()));")
public final class CompactionScenario implements Runnable {

    private static final HeapState STORED = History.storedUpTo(3);

    private final RunningStore running =
            new RunningStore(SlowDisk.with(STORED), History.options());

    @Override
    public void run() {
        Threads.concurrently(this::write, this::readOldRevision, this::readNewestRevision);

        running.awaitCompactions();
        History.assertValueAt(5, running.store.view().range(History.get(0)));
        running.close();
    }

    private void write() {
        running.commit(History.put(4));
        running.commit(History.compaction(4));
        running.afterApply(running.store::view);
        running.commit(History.put(5));
        History.assertValueAt(4, running.afterApply(running.store::view).range(History.get(4)));
    }

    private void readOldRevision() {
        try {
            History.assertValueAt(2, running.store.view().range(History.get(2)));
        } catch (KvException refusal) {
            assertEquals(Optional.of(ErrorCode.COMPACTED), refusal.code());
        }
    }

    private void readNewestRevision() {
        RangeResult result = running.store.view().range(History.get(0));
        History.assertValueAt(result.revision(), result);
        running.store.view().rangeInline(History.get(0))
                .ifPresent(inline -> History.assertValueAt(inline.revision(), inline));
    }
}
