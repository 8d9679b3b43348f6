package kv.store.mvcc;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.engine.EngineCommitter;
import kv.store.engine.SnapshotSizeEstimate;
import kv.store.index.IndexRoot;
import kv.store.lease.Lessor;
import kv.store.memory.HeapFootprint;
import kv.store.memory.MemoryShare;
import kv.store.quota.QuotaCounter;
import kv.store.range.KeyReads;
import kv.store.restore.PrebuiltKeyIndex;
import kv.store.restore.Restored;
import kv.store.rows.PendingBatch;
import kv.store.rows.PendingBatches;
import kv.store.rows.ValueCache;
import kv.store.schema.MetaRows;

/// A storage engine and the state loaded from it. Created on any thread; owned by kvd-apply from
/// when the store uses it until a snapshot from another member replaces it.
///
/// Readers are counted, by their pins and engine snapshots, so that a replaced engine is closed
/// only after its last reader.
public final class EngineState {

    private final StorageEngine engine;
    private final ValueCache cache;
    private final StoreState keys;
    private final EngineCommitter committer;
    private final Compactor compactor;
    private final WriteTxn txn;
    private final Lessor found;
    private final QuotaCounter quotas;
    private final IndexedSizes indexedSizes;
    private final AtomicInteger snapshots = new AtomicInteger();
    private volatile double snapshotBytes = Double.NaN;

    private EngineState(StorageEngine engine, Restored restored, Lessor lessor,
            MvccOptions options, Headers headers, QuotaCounter quotas) {
        this.engine = engine;
        this.quotas = quotas;
        indexedSizes = new IndexedSizes(options.memory().plannedBytes(MemoryShare.RECOVERY) / 2);
        cache = new ValueCache(options.valueCacheBytes());
        PendingBatches batches = new PendingBatches(options.sealLimits(), cache,
                number(restored, MetaRows.CONSISTENT_INDEX), number(restored, MetaRows.TERM));
        found = restored.lessor();
        keys = new StoreState(restored, lessor == null ? found : lessor, batches, engine, cache,
                options.memory());
        committer = new EngineCommitter(engine, batches, options.compactionBatchRows(),
                options.compactionTimes());
        compactor = new Compactor(keys, committer, options.compactionTimes());
        txn = new WriteTxn(keys, compactor, headers, quotas);
        if (restored.compactRevision() != restored.finishedRevision()) {
            compactor.resume(restored.compactRevision(), restored.finishedRevision());
        }
    }

    /// Reads an engine's tables.
    ///
    /// @param lessor receives the leases when this state replaces the current one; null to create a
    ///     new lessor
    /// @param quotas is passed on from state to state
    static EngineState open(StorageEngine engine, Optional<? extends PrebuiltKeyIndex> saved,
            MvccOptions options, Headers headers, Lessor lessor, QuotaCounter quotas) {
        Restored restored = Restored.from(
                engine, saved, options.minLeaseTtlSeconds(), options.memory().plan());
        return new EngineState(engine, restored, lessor, options, headers, quotas);
    }

    private static long number(Restored restored, String name) {
        return MetaRows.number(
                restored.tables().get(Table.META, MetaRows.key(name)).orElse(null), 0);
    }

    /// The memory of the cached values. Any thread.
    long cachedBytes() {
        return cache.heldBytes();
    }

    /// The storage engine of this state.
    public StorageEngine engine() {
        return engine;
    }

    /// The part of the state that kvd-engine runs: commits, snapshots and compactions.
    public EngineCommitter committer() {
        return committer;
    }

    /// Whether this state was replaced and its engine has no readers left. Any thread.
    public boolean unused() {
        return keys.pins.retired() && keys.pins.unused() && snapshots.get() == 0;
    }

    long appliedIndex() {
        return keys.batches.open().consistentIndex();
    }

    StoreState keys() {
        return keys;
    }

    Compactor compactor() {
        return compactor;
    }

    QuotaCounter quotas() {
        return quotas;
    }

    WriteTxn txn() {
        return txn;
    }

    /// Counts the heap that the data takes, and packs it tightly above half of its share. Also
    /// updates [#snapshotBytes].
    HeapFootprint measure() {
        measureSnapshot();
        long tablesBytes = keys.tables.heapBytes() + quotas.heapBytes();
        HeapFootprint all = keys.index.footprint().plus(keys.lessor.footprint())
                .plus(new HeapFootprint(tablesBytes, tablesBytes));
        boolean tight = all.worstCaseBytes() > keys.memory.plannedBytes(MemoryShare.DATA) / 2;
        keys.index.tighten(tight);
        keys.lessor.tighten(tight);
        return all;
    }

    /// See [MvccStore#snapshotBytes]. Any thread.
    double snapshotBytes() {
        return snapshotBytes;
    }

    boolean countSnapshotSlice() {
        SnapshotSizeEstimate size = compactor.snapshotSize();
        if (size.isCounting()) {
            size.countSlice(keys.index.current());
            measureSnapshot();
        }
        return size.isCounting();
    }

    private void measureSnapshot() {
        SnapshotSizeEstimate size = compactor.snapshotSize();
        snapshotBytes = size.isCounting()
                ? Double.NaN : size.fileBytes(keys.lessor.count(), keys.tables.fileBytes());
    }

    void takeLeases() {
        if (keys.lessor != found) {
            keys.lessor.replaceBy(found);
        }
    }

    void retire() {
        quotas.onSnapshot();
        keys.pins.retire();
        compactor.abandon();
    }

    /// Frees the memory of the keys of a retired state, apart from what running reads use.
    ///
    /// @return a view without keys, whose readers wait for the next state
    ReadView release(Supplier<ReadView> newest) {
        keys.index.release();
        keys.lessor.releaseKeys();
        return view(keys.index.freeze(), newest);
    }

    ReadView publish(Supplier<ReadView> newest) {
        txn.published();
        return view(keys.index.publish(), newest);
    }

    private ReadView view(IndexRoot tree, Supplier<ReadView> newest) {
        PendingBatch open = keys.batches.open();
        KeyReads reads = new KeyReads(tree, keys.revision,
                keys.compactRevision, keys.rows(), keys.pins, keys.responses());
        open.publish();
        return new ReadView(new ReadView.AppliedPoint(open.consistentIndex(), open.term()),
                reads, keys.tables, keys.auth, keys.lessor, newest);
    }

    void orderSnapshot(ReadView shown, Consumer<StateSnapshot> receiver) {
        keys.batches.seal();
        keys.pins.pin(shown.compactRevision());
        snapshots.incrementAndGet();
        StateSnapshot.Position position = new StateSnapshot.Position(
                shown.appliedIndex(), shown.term(), shown.revision(), shown.compactRevision());
        committer.orderSnapshot(keys.batches.sealedSequence(), snapshot ->
                receiver.accept(new StateSnapshot(position, keys.index, keys.pins,
                        new CountedSnapshot(snapshot, snapshots::decrementAndGet),
                        committer.hashes(), indexedSizes)));
    }
}
