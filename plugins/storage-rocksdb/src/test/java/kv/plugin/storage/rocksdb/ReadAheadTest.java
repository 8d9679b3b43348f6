package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.Table;
import kv.tck.RecordedBatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Counts the bytes that Linux fetches from the disk for this thread. It needs a temporary folder
/// on a disk, and GNU `dd` to drop files from the page cache.
@Tag("long")
@EnabledOnOs(OS.LINUX)
class ReadAheadTest {

    private static final int VALUE_BYTES = 6000;
    private static final int PAGE_BYTES = 4096;

    @TempDir
    Path directory;

    @Test
    void aScanOfLargeValuesReadsAheadAndAGetDoesNot() throws Exception {
        try (StorageEngine engine = new RocksProvider().open(directory, StorageOptions.small())) {
            fill(engine);
            // Loads the classes, also those of the count, and the one block of the table.
            engine.scan(Table.KEY, key(0), null, (key, value) -> true);
            coldBytes(() -> engine.get(Table.KEY, key(150)));
            long forGet = coldBytes(() -> engine.get(Table.KEY, key(100)));
            assumeTrue(forGet > 0, "the temporary folder is not on a disk");
            assertTrue(forGet <= VALUE_BYTES + 2 * PAGE_BYTES, forGet + " bytes");

            long forScan =
                    coldBytes(() -> engine.scan(Table.KEY, key(10), key(20), (key, value) -> true));
            assertTrue(forScan > 15 * VALUE_BYTES, forScan + " bytes");
        }
    }

    private static void fill(StorageEngine engine) {
        var random = new Random(1);
        RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
        for (int row = 0; row < 200; row++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            batch = batch.put(Table.KEY, key(row), value);
        }
        engine.commit(batch);
        engine.sync();
    }

    private long coldBytes(Runnable read) throws IOException, InterruptedException {
        try (DirectoryStream<Path> blobs = Files.newDirectoryStream(directory, "*.blob")) {
            for (Path file : blobs) {
                assertEquals(0, new ProcessBuilder("dd", "if=" + file, "iflag=nocache", "count=0")
                        .start().waitFor());
            }
        }
        long before = fetchedBytes();
        read.run();
        return fetchedBytes() - before;
    }

    private static long fetchedBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/thread-self/io")).stream()
                .filter(line -> line.startsWith("read_bytes: "))
                .mapToLong(line -> Long.parseLong(line.split(" ")[1])).sum();
    }

    private static byte[] key(int row) {
        return new byte[] {(byte) row};
    }
}
