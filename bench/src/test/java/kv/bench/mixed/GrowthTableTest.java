package kv.bench.mixed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.bench.process.ProcessCosts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class GrowthTableTest {

    private final GrowthTable table = new GrowthTable();

    @TempDir
    Path data;

    @Test
    void namesWhatGrowsBeyondATenthAndAStep() throws IOException {
        sample(1, 100, 700);
        sample(3, 125, 830);
        assertEquals(List.of(), growingOnDisk());
        sample(3, 127, 840);
        assertEquals(List.of("m store, MB", "m log, MB"), growingOnDisk());
    }

    @Test
    void aLogMayFillUpLate() throws IOException {
        sample(1, 100, 300);
        sample(3, 100, 768);
        assertEquals(List.of(), growingOnDisk());
    }

    private List<String> growingOnDisk() {
        return table.growingQuantities().stream().filter(name -> name.matches("m (store|log).*"))
                .toList();
    }

    private void sample(int quarter, long storeMegabytes, long logMegabytes) throws IOException {
        resize(data.resolve("member/rocksdb/rows"), storeMegabytes);
        resize(data.resolve("member/wal/entries"), logMegabytes);
        table.sampleMember(quarter, "m", data, new ProcessCosts(ProcessHandle.current().pid()));
    }

    /// Sets the length of a sparse file, which takes no disk space.
    private static void resize(Path file, long megabytes) throws IOException {
        Files.createDirectories(file.getParent());
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(megabytes << 20);
        }
    }
}
