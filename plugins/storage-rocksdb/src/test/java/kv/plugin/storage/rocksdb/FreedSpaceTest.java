package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Random;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.tck.RecordedBatch;
import kv.testing.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The space of deleted rows must be freed without a manual defragmentation.
class FreedSpaceTest {

    private static final int ROWS = 60;
    private static final int VALUE_BYTES = 300_000;

    @Test
    void deletionsAreCompactedWithTheDeletedRows(@TempDir Path place) {
        try (StorageEngine engine = new RocksProvider().open(place, StorageOptions.small())) {
            Random random = new Random(1);
            for (int row = 0; row < ROWS; row++) {
                byte[] value = new byte[VALUE_BYTES];
                random.nextBytes(value);
                engine.commit(RecordedBatch.after(engine.lastCommit())
                        .put(Table.KEY, new byte[] {(byte) row}, value));
            }
            engine.sync();
            assertTrue(engine.sizes().totalBytes() > ROWS * VALUE_BYTES / 2);
            for (int row = 0; row < ROWS; row++) {
                engine.commit(RecordedBatch.after(engine.lastCommit())
                        .delete(Table.KEY, new byte[] {(byte) row}));
            }
            engine.sync();
            Polling.await(() -> engine.sizes().totalBytes() <= VALUE_BYTES);
        }
    }
}
