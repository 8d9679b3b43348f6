package kv.store.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.nio.file.Path;
import java.util.List;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.plugin.storage.heap.HeapProvider;
import kv.store.schema.RevisionKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RowSourceTest {

    private static final int CACHE_BYTES = 1 << 20;

    @Test
    void cachesARowUnlessItsResponseExceedsTheCache(@TempDir Path directory) {
        PendingBatch batch = new PendingBatch(1);
        batch.reserve(2, 0, false, 100);
        ValueCache cache = new ValueCache(CACHE_BYTES);
        try (StorageEngine engine = new HeapProvider().open(directory, StorageOptions.small())) {
            engine.commit(EngineBatch.of(batch, engine.lastCommit()));
            RowSource rows = new RowSource(List.of(), cache, engine);

            assertEquals(100, findOneOfMany(rows, 2, CACHE_BYTES + 1).length());
            assertNull(cache.get(2, 0));
            assertNull(findOneOfMany(rows, 3, CACHE_BYTES + 1));

            assertEquals(100, findOneOfMany(rows, 2, CACHE_BYTES).length());
            assertNotNull(cache.get(2, 0));
        }
    }

    private static Slice findOneOfMany(RowSource rows, long revision, long allBytes) {
        return rows.findAll(List.of(RevisionKey.of(revision, 0)), allBytes)[0];
    }
}
