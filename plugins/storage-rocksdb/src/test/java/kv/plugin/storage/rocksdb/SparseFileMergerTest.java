package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.nio.file.Path;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.tck.RecordedBatch;
import kv.testing.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SparseFileMergerTest {

    private static final int SYNCS = 3 * SparseFileMerger.FILES_PER_MERGE;

    @Test
    void syncsOfFewRowsDoNotLeaveAFileEach(@TempDir Path place) {
        try (StorageEngine engine = new RocksProvider().open(place, StorageOptions.small())) {
            for (byte row = 0; row < SYNCS; row++) {
                engine.commit(RecordedBatch.after(engine.lastCommit())
                        .put(Table.KEY, new byte[] {row}, new byte[] {row}));
                engine.sync();
            }
            for (byte row = 0; row < SYNCS; row++) {
                assertArrayEquals(new byte[] {row}, engine.get(Table.KEY, new byte[] {row}));
            }
            Polling.await(() -> tables(place) < 2 * SparseFileMerger.FILES_PER_MERGE,
                    () -> tables(place) + " table files");
        }
    }

    private static int tables(Path place) {
        return place.toFile().list((file, name) -> name.endsWith(".sst")).length;
    }
}
