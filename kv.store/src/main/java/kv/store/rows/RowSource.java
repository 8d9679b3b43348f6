package kv.store.rows;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.schema.RevisionKey;

/// Finds the row of a revision: in the pending batches of one published state, in the cache, or in
/// the engine. Any thread.
///
/// No locks are needed, because a batch stays in the list until its rows are in the engine.
public final class RowSource {

    private static final int MAX_PROBED_BYTES = 16 << 10;

    private final List<PendingBatch> listed;
    private final PendingBatch[] batches;
    private final ValueCache cache;
    private final StorageEngine engine;

    /// @param batches the pending batches, oldest first
    public RowSource(List<PendingBatch> batches, ValueCache cache, StorageEngine engine) {
        listed = batches;
        this.batches = batches.toArray(PendingBatch[]::new);
        this.cache = cache;
        this.engine = engine;
    }

    /// Whether it was created with this very list of batches.
    public boolean isOver(List<PendingBatch> pending) {
        return listed == pending;
    }

    /// Returns a source of the committed rows, which keeps no pending batch in memory.
    public RowSource withoutBatches() {
        return new RowSource(List.of(), cache, engine);
    }

    /// Finds the encoded KeyValue of a revision; null if there is none. May read from disk.
    public Slice find(long main, long sub) {
        Slice near = findInMemory(main, sub);
        return near != null
                ? near : remember(main, sub, engine.get(Table.KEY, RevisionKey.of(main, sub)), 0);
    }

    /// Like [#find], for many rows, which the engine may read at once.
    ///
    /// @param rowKeys see [RevisionKey]
    /// @param allBytes size of all rows that the caller reads, in this and other calls; see
    ///     [ValueCache#putRead]
    public Slice[] findAll(List<byte[]> rowKeys, long allBytes) {
        Slice[] found = new Slice[rowKeys.size()];
        List<byte[]> missing = new ArrayList<>();
        for (int i = 0; i < found.length; i++) {
            byte[] key = rowKeys.get(i);
            found[i] = findInMemory(RevisionKey.main(key), RevisionKey.sub(key));
            if (found[i] == null) {
                missing.add(key);
            }
        }
        if (missing.isEmpty()) {
            return found;
        }
        Iterator<byte[]> stored = engine.getAll(Table.KEY, missing).iterator();
        for (int i = 0; i < found.length; i++) {
            if (found[i] == null && stored.next() instanceof byte[] row) {
                byte[] key = rowKeys.get(i);
                found[i] = remember(RevisionKey.main(key), RevisionKey.sub(key), row, allBytes);
            }
        }
        return found;
    }

    /// Finds the encoded KeyValue of a revision; null if it is not in memory. Safe on event loops.
    public Slice findWithoutWaiting(long main, long sub) {
        Slice near = findInMemory(main, sub);
        if (near != null) {
            return near;
        }
        return remember(main, sub, engine.getIfCached(Table.KEY, RevisionKey.of(main, sub)), 0);
    }

    /// Whether [#find] would not have to read from disk. Safe on event loops.
    public boolean isInMemory(long main, long sub, int rowBytes) {
        // The engine can only tell by copying the row.
        return cache.contains(main, sub) || findPending(main, sub) != null
                || rowBytes <= MAX_PROBED_BYTES && findWithoutWaiting(main, sub) != null;
    }

    /// The pending batches of this state, oldest first.
    public List<PendingBatch> batches() {
        return List.of(batches);
    }

    /// Passes the pending rows of a range of published revisions to `visitor`, in order.
    public void forEachPending(long fromMain, long toMain, PendingBatch.RowVisitor visitor) {
        for (PendingBatch batch : batches) {
            if (batch.firstMain() <= toMain) {
                batch.forEachRow(fromMain, toMain, visitor);
            }
        }
    }

    /// Whether the pending batches begin at or before a revision.
    public boolean pendingSince(long main) {
        for (PendingBatch batch : batches) {
            if (batch.firstMain() <= main) {
                return true;
            }
        }
        return false;
    }

    /// The storage engine.
    public StorageEngine engine() {
        return engine;
    }

    private Slice findInMemory(long main, long sub) {
        if (findPending(main, sub) instanceof Slice pending) {
            return pending;
        }
        byte[] cached = cache.get(main, sub);
        return cached == null ? null : Slice.of(cached);
    }

    private Slice findPending(long main, long sub) {
        for (int i = batches.length - 1; i >= 0; i--) {
            Slice row = main >= batches[i].firstMain() ? batches[i].find(main, sub) : null;
            if (row != null) {
                return row;
            }
        }
        return null;
    }

    private Slice remember(long main, long sub, byte[] row, long allBytes) {
        if (row == null) {
            return null;
        }
        Slice whole = Slice.of(row);
        cache.putRead(main, sub, whole, allBytes);
        return whole;
    }
}
