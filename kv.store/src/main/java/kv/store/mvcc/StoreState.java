package kv.store.mvcc;

import java.util.List;
import java.util.Map;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.auth.AuthState;
import kv.store.index.KeyIndex;
import kv.store.lease.Lessor;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryShare;
import kv.store.range.KeyReads;
import kv.store.range.Pins;
import kv.store.restore.Restored;
import kv.store.rows.PendingBatch;
import kv.store.rows.PendingBatches;
import kv.store.rows.RowSource;
import kv.store.rows.TableRows;
import kv.store.rows.ValueCache;

/// The state after the last applied entry. Confined to kvd-apply.
final class StoreState {

    final KeyIndex index;
    final Lessor lessor;
    final PendingBatches batches;
    final Pins pins;
    final MemberMemory memory;
    private final StorageEngine engine;
    private final ValueCache cache;
    private RowSource rows;
    /// Revision of the last entry that has changed a key; 1 in an empty store.
    long revision;
    /// Revision of the newest accepted compaction; -1 if there was none.
    long compactRevision;
    TableRows tables;
    AuthState auth;

    StoreState(Restored restored, Lessor lessor, PendingBatches batches, StorageEngine engine,
            ValueCache cache, MemberMemory memory) {
        this.memory = memory;
        index = restored.index();
        this.lessor = lessor;
        this.batches = batches;
        this.engine = engine;
        this.cache = cache;
        revision = restored.revision();
        compactRevision = restored.compactRevision();
        tables = restored.tables();
        auth = AuthState.of(tables);
        pins = new Pins(compactRevision);
    }

    /// Changes rows of a small table.
    ///
    /// @param changes the new values by their keys; null deletes a row
    void change(Table table, Map<byte[], byte[]> changes) {
        tables = tables.with(table, changes);
        auth = auth.after(table, tables);
        changes.forEach((key, value) -> batches.open().change(table, key, value));
    }

    /// Creates the object that finds the rows of this state.
    RowSource rows() {
        List<PendingBatch> visible = batches.visible();
        if (rows == null || !rows.isOver(visible)) {
            rows = new RowSource(visible, cache, engine);
        }
        return rows;
    }

    /// Creates the reads of the log entry that is being applied.
    ///
    /// @param at the entry's revision, which is one above the store's once the entry has changed a
    ///     key
    KeyReads reads(long at) {
        return new KeyReads(index.current(), at, compactRevision, rows(), pins, responses());
    }

    MemoryBudget responses() {
        return memory.budget(MemoryShare.RESPONSES);
    }
}
