package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileReadAheadTest {

    private static final long MIB = 1 << 20;

    private final List<Path> files = new ArrayList<>();
    private long nowNs;
    private long stepNs;
    private long memoryBytes = 1_000 * MIB;
    private final FileReadAhead readAhead =
            new FileReadAhead(() -> files, () -> nowNs += stepNs, () -> memoryBytes);

    @BeforeEach
    void createFiles(@TempDir Path folder) throws IOException {
        files.add(folder.resolve("deleted"));
        for (int i = 0; i < 3; i++) {
            files.add(folder.resolve("file" + i));
            try (var file = new RandomAccessFile(files.getLast().toFile(), "rw")) {
                file.setLength(64 * MIB);
            }
        }
    }

    private long readAfterColdBatch(long listMib) {
        readAhead.onColdBatch();
        return readAhead.advance(listMib * MIB) / MIB;
    }

    @Test
    void aLargeColdListReadsTheFilesInSlicesAndPausesTenTimesAsLong() {
        stepNs = TimeUnit.SECONDS.toNanos(1);
        assertEquals(0, readAhead.advance(100 * MIB));
        assertEquals(128, readAfterColdBatch(100));
        assertEquals(0, readAfterColdBatch(1), "a small read takes no slice");
        assertEquals(64, readAfterColdBatch(100));
        stepNs = 0;
        nowNs = TimeUnit.SECONDS.toNanos(33);
        assertEquals(0, readAfterColdBatch(100));
        nowNs = TimeUnit.SECONDS.toNanos(50);
        assertEquals(128, readAfterColdBatch(100));
    }

    @Test
    void theRestOfAnAbandonedReadAheadIsDropped() {
        assertEquals(128, readAfterColdBatch(100));
        nowNs += TimeUnit.SECONDS.toNanos(11);
        assertEquals(0, readAhead.advance(100 * MIB));
    }

    @Test
    void aListOfASmallPartReadsNothing() {
        assertEquals(0, readAfterColdBatch(47));
    }

    @Test
    void filesThatDoNotFitAreNotRead() {
        memoryBytes = 500 * MIB;
        assertEquals(0, readAfterColdBatch(100));
    }
}
