package kv.store.restore;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.auth.AuthState;
import kv.store.index.KeyIndex;
import kv.store.lease.LeaseTable;
import kv.store.lease.Lessor;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.rows.TableRows;
import kv.store.rows.UnfinishedRevision;
import kv.store.schema.LeaseRow;
import kv.store.schema.MetaRows;

/// The state read from an engine's tables at start.
///
/// @param index all keys
/// @param lessor all leases with their attached keys
/// @param tables the small tables
/// @param revision the newest revision
/// @param compactRevision revision of the newest accepted compaction; -1 if there was none
/// @param finishedRevision revision of the newest compaction whose deletions are committed; -1 if
///     there was none
public record Restored(KeyIndex index, Lessor lessor, TableRows tables, long revision,
        long compactRevision, long finishedRevision) {

    record Keys(KeyIndex index, long revision) implements PrebuiltKeyIndex {
    }

    /// Reads all tables of an engine.
    ///
    /// @param saved takes the place of table `key`
    public static Restored from(StorageReads engine, Optional<? extends PrebuiltKeyIndex> saved,
            long minLeaseTtlSeconds, MemoryPlan plan) {
        return from(engine, minLeaseTtlSeconds, plan, keys -> saved
                .map(found -> new Keys(found.index(), found.revision()))
                .orElseGet(() -> new Keys(keys.read(RestoredKeys.threads(plan)), keys.newest())));
    }

    /// Reads each table in one scan, on this thread, for rows that only one thread may read.
    public static Restored sequentially(StorageReads rows, MemoryPlan plan) {
        return from(rows, 0, plan, keys -> new Keys(keys.readInOneScan(), keys.newest()));
    }

    private static Restored from(StorageReads stored, long minLeaseTtlSeconds, MemoryPlan plan,
            Function<RestoredKeys, Keys> loadIndex) {
        StorageReads engine = UnfinishedRevision.hideIn(stored);
        TableRows tables = TableRows.load(engine);
        long scheduled = mark(tables, MetaRows.SCHEDULED_COMPACT_REVISION);
        long finished = mark(tables, MetaRows.FINISHED_COMPACT_REVISION);
        long compacted = Math.max(scheduled, finished);
        LeaseTable leases = new LeaseTable();
        engine.scanBriefly(Table.LEASE, new byte[0], null, (key, keySize, value, valueSize) -> {
            leases.restore(LeaseRow.decodeStored(Arrays.copyOf(value, valueSize)));
            return true;
        });
        Keys keys = loadIndex.apply(new RestoredKeys(engine, finished, plan));
        Lessor lessor = new Lessor(
                minLeaseTtlSeconds, leases, keys.index(), plan.bytes(MemoryShare.RECOVERY));
        // A compaction may have deleted the rows of the newest revisions.
        long revision = Math.max(1, Math.max(keys.revision(), compacted));
        return new Restored(keys.index(), lessor, tables, revision, compacted, finished);
    }

    /// Decodes all rows as [#from] does, and fails where it would, but keeps none in memory.
    /// Leaves out table `key`, which is checked while it is loaded.
    public static void check(StorageReads engine) {
        TableRows tables = TableRows.load(engine);
        AuthState.of(tables);
        mark(tables, MetaRows.SCHEDULED_COMPACT_REVISION);
        mark(tables, MetaRows.FINISHED_COMPACT_REVISION);
        engine.scanBriefly(Table.LEASE, new byte[0], null, (key, keySize, value, valueSize) -> {
            LeaseRow.decodeStored(Arrays.copyOf(value, valueSize));
            return true;
        });
    }

    private static long mark(TableRows tables, String name) {
        return MetaRows.revision(
                tables.get(Table.META, MetaRows.key(name)).orElse(null), -1);
    }
}
