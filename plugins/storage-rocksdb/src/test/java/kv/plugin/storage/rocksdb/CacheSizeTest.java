package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.tck.RecordedBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheSizeTest {

    private static final int ROWS = 2000;
    private static final int VALUE_BYTES = 2000;
    private static final long DATA_BYTES = ROWS * VALUE_BYTES;

    private final Random random = new Random(1);
    @TempDir
    Path place;

    @Test
    void aLargeCacheGrowsWithTheDataAndNotWithTheWrites() {
        try (StorageEngine engine = open(Map.of())) {
            for (int round = 0; round < 4; round++) {
                writeAndRead(engine);
            }
            long cached = engine.memory().cacheBytes();
            assertTrue(cached > DATA_BYTES && cached < 2 * DATA_BYTES, cached + " bytes");
        }
    }

    @Test
    void aSettingReplacesThePlannedSize() {
        try (StorageEngine engine = open(Map.of("cache-size", "1m", "write-buffer-size", "8m"))) {
            writeAndRead(engine);
            assertTrue(engine.memory().cacheBytes() < DATA_BYTES / 2);
        }
        assertThrows(StorageException.class, () -> open(Map.of("cache-size", "much")));
    }

    private StorageEngine open(Map<String, String> settings) {
        return new RocksProvider().open(place, new StorageOptions(1L << 30, 16 << 20, settings));
    }

    private void writeAndRead(StorageEngine engine) {
        for (int row = 0; row < ROWS; row++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            engine.commit(RecordedBatch.after(engine.lastCommit())
                    .put(Table.KEY, new byte[] {(byte) (row >> 8), (byte) row}, value));
        }
        engine.sync();
        engine.defragment();
        for (int row = 0; row < ROWS; row++) {
            engine.get(Table.KEY, new byte[] {(byte) (row >> 8), (byte) row});
        }
    }
}
