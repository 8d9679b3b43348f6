package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.tck.RecordedBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SmallFilesTest {

    private static final int SYNCS = 3 * SmallFiles.COUNT;

    @Test
    void syncsOfFewRowsDoNotLeaveAFileEach(@TempDir Path place) throws IOException {
        try (StorageEngine engine = new RocksProvider().open(place, StorageOptions.small())) {
            for (byte row = 0; row < SYNCS; row++) {
                engine.commit(RecordedBatch.after(engine.lastCommit())
                        .put(Table.KEY, new byte[] {row}, new byte[] {row}));
                engine.sync();
            }
            for (byte row = 0; row < SYNCS; row++) {
                assertArrayEquals(new byte[] {row}, engine.get(Table.KEY, new byte[] {row}));
            }
        }
        try (Stream<Path> files = Files.list(place)) {
            long tables = files.filter(file -> file.toString().endsWith(".sst")).count();
            assertTrue(tables < 2 * SmallFiles.COUNT, tables + " table files");
        }
    }
}
