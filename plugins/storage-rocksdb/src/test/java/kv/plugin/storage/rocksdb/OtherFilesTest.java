package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.tck.RecordedBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The files without rows, which [StorageEngine#sizes()] does not count.
class OtherFilesTest {

    private static final FileSizeScale SMALL = new FileSizeScale(64 << 10);
    private static final byte[] KEY = {1};
    private static final int SYNCS = 120;

    @TempDir
    Path place;

    @Test
    void theManifestIsWrittenAnewAndTheOldOneIsDeleted() throws IOException {
        try (WatchedDisk disk = new WatchedDisk(place, SMALL)) {
            try (StorageEngine engine = disk.open()) {
                for (byte value = 1; value <= SYNCS; value++) {
                    engine.commit(RecordedBatch.after(engine.lastCommit())
                            .put(Table.META, KEY, new byte[] {value}));
                    engine.sync();
                }
            }
            assertTrue(bytes("MANIFEST") < 3 * SMALL.manifestBytes(), bytes("MANIFEST") + " bytes");
            try (StorageEngine engine = disk.open()) {
                assertArrayEquals(new byte[] {SYNCS}, engine.get(Table.META, KEY));
            }
        }
    }

    @Test
    void startsLeaveFewLogsAndOptions() {
        for (int start = 0; start < 7; start++) {
            new RocksProvider().open(place, StorageOptions.small()).close();
        }
        assertEquals(4, files("LOG").length);
        assertEquals(2, files("OPTIONS").length);
        assertEquals(0, place.toFile().listFiles(File::isDirectory).length);
    }

    @Test
    void aCreationThatWasInterruptedBeforeItsLastStepIsRepeated() throws IOException {
        new RocksProvider().open(place, StorageOptions.small()).close();
        for (File file : place.toFile().listFiles((unused, name) -> !name.startsWith("MANIFEST"))) {
            Files.delete(file.toPath());
        }
        Files.createDirectories(place.resolve("creating/private"));
        try (StorageEngine engine = new RocksProvider().open(place, StorageOptions.small())) {
            engine.commit(RecordedBatch.after(engine.lastCommit()).put(Table.META, KEY, KEY));
            assertEquals(1, engine.sync().sequence());
        }
    }

    private File[] files(String prefix) {
        return place.toFile().listFiles((file, name) -> name.startsWith(prefix));
    }

    private long bytes(String prefix) {
        return Arrays.stream(files(prefix)).mapToLong(File::length).sum();
    }
}
