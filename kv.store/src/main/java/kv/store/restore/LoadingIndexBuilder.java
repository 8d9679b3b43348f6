package kv.store.restore;

import java.util.Arrays;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.store.index.KeyIndex;
import kv.store.memory.MemoryPlan;
import kv.store.schema.MetaRows;

/// Builds the key index from the rows of a state while they are loaded into an engine, so that they
/// need not be read back. Used once, by one thread.
public final class LoadingIndexBuilder {

    private static final byte[] FINISHED_COMPACT_KEY =
            MetaRows.key(MetaRows.FINISHED_COMPACT_REVISION);

    private final MemoryPlan plan;
    private RestoredKeys keys;
    private RestoredKeys.Scan scan;

    public LoadingIndexBuilder(MemoryPlan plan) {
        this.plan = plan;
        begin(-1);
    }

    private void begin(long compacted) {
        keys = new RestoredKeys(new EmptyEngine(), compacted, plan);
        scan = keys.fed();
    }

    /// Adds the next loaded row. Table `meta` must come before table `key`.
    public void addRow(Table table, byte[] key, Slice value) {
        if (table == Table.KEY) {
            scan.row(key, key.length, value);
        } else if (table == Table.META && Arrays.equals(key, FINISHED_COMPACT_KEY)) {
            begin(MetaRows.revision(value.toBytes(), -1));
        }
    }

    /// Returns the index of all rows.
    public PrebuiltKeyIndex finish() {
        KeyIndex index = keys.finish(scan);
        return new Restored.Keys(index, keys.newest());
    }
}
