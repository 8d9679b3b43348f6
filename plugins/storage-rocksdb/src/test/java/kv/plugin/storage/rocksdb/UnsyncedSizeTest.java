package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.tck.RecordedBatch;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The quota counts rows before they are in a file, but not the memory that is reserved for more.
class UnsyncedSizeTest {

    private static final int ROW_COUNT = 20;
    private static final StorageOptions OPTIONS = new StorageOptions(1 << 20, 64 << 20, Map.of());

    @ParameterizedTest
    @ValueSource(ints = {1000, 20_000})
    void theSizesGrowByWhatWasWritten(int valueBytes, @TempDir Path place) {
        try (StorageEngine engine = new RocksProvider().open(place, OPTIONS)) {
            assertTrue(engine.sizes().totalBytes() > 0, "clients divide by the size");
            assertGrowth(engine, Table.LEASE, valueBytes);
            engine.sync();
            assertGrowth(engine, Table.KEY, valueBytes);
        }
    }

    private static void assertGrowth(StorageEngine engine, Table table, int valueBytes) {
        StorageEngine.Sizes before = engine.sizes();
        for (int row = 0; row < ROW_COUNT; row++) {
            engine.commit(RecordedBatch.after(engine.lastCommit())
                    .put(table, new byte[] {(byte) row}, new byte[valueBytes]));
        }
        StorageEngine.Sizes after = engine.sizes();
        double writtenBytes = (double) ROW_COUNT * valueBytes;
        assertEquals(writtenBytes, after.totalBytes() - before.totalBytes(), writtenBytes / 5);
        assertEquals(writtenBytes, after.inUseBytes() - before.inUseBytes(), writtenBytes / 5);
    }
}
