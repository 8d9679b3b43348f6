package kv.daemon.offline;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import kv.store.file.StoreRefusal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdSpaceTest {

    @Test
    void refusesADiskThatIsTooSmall(@TempDir Path folder) throws IOException {
        Path target = folder.resolve("not/yet/there");
        long tooLarge = folder.toFile().getTotalSpace();

        new EtcdSpace(4_096, 0).requireIn(target);

        assertThrows(StoreRefusal.class, () -> new EtcdSpace(4_096, tooLarge).requireIn(target));
        String error = assertThrows(StoreRefusal.class,
                () -> new EtcdSpace(tooLarge, 0).requireIn(target)).getMessage();
        assertTrue(error.contains("uncompressed files need"), error);
    }

    @Test
    void countsTheFilesOfAnInterruptedRunAsFree(@TempDir Path staging) throws IOException {
        var space = new EtcdSpace(staging.toFile().getTotalSpace(), 0);
        assertThrows(StoreRefusal.class, () -> space.requireIn(staging));

        try (var sparse = new RandomAccessFile(staging.resolve("db").toFile(), "rw")) {
            sparse.setLength(space.databaseBytes());
        }

        space.requireIn(staging);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1073741824 | 2147483648, for room to grow. Keep a higher value; etcd's default is enough
            1073745920 | 2148532224, for room to grow. Keep a higher value
            5368709120 | as docs/moving.md#going-back describes
            """)
    void advisesTwiceTheSize(long databaseBytes, String end) {
        String line = new EtcdSpace(databaseBytes, 0).advice().get(1);
        assertTrue(line.endsWith(end), line);
    }
}
