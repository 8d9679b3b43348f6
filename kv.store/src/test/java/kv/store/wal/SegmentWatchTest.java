package kv.store.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kv.store.file.DiskFiles;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SegmentWatchTest {

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "2, false"})
    void onlyANewerSegmentMayFollow(long sequence, boolean changed, @TempDir Path path)
            throws IOException {
        WalDirectory log = WalDirectory.of(DiskFiles.INSTANCE, path);
        var watch = new SegmentWatch(log);
        assertTrue(watch.findChange().isEmpty());
        Path own = Files.createFile(log.file(new SegmentName(1, 0)));
        assertTrue(watch.findChange().isEmpty());

        Files.move(own, path.resolve("moved"));
        Path next = Files.createFile(log.file(new SegmentName(sequence, 0)));
        assertEquals(changed, watch.findChange().isPresent());

        Files.delete(next);
        assertTrue(watch.findChange().isPresent());
    }
}
