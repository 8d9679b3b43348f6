package kv.simulation.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import kv.store.wal.EncodedEntry;
import kv.store.wal.OpenedWal;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalState;
import org.junit.jupiter.api.Test;

/// A process is killed before each of its syncs in turn. What the next one reads must survive a
/// power loss that follows at once.
class KilledLogTest {

    private static final int TERMS = 8;
    private static final int SEEDS = 8;

    @Test
    void aStartMakesEntriesTermVoteAndNamesDurable() {
        int sync = 0;
        while (survivesKillAt(sync)) {
            sync++;
        }
        assertTrue(sync > 2 * TERMS, "the syncs of new segments are among them");
    }

    /// @return false if the process ends before that sync
    private static boolean survivesKillAt(int sync) {
        for (int seed = 0; seed < SEEDS; seed++) {
            var disk = new SimulatedDisk(seed);
            var directory = new WalDirectory(disk, Path.of("/log/of/member"), 1024);
            disk.killAtSync(sync);
            try {
                write(directory);
                return false;
            } catch (ProcessKill _) {
                List<?> read = start(directory);
                disk.restart();
                assertTrue(directory.holdsLog(), "sync " + sync + ", seed " + seed);
                assertEquals(read, start(directory), "sync " + sync + ", seed " + seed);
            }
        }
        return true;
    }

    private static void write(WalDirectory directory) {
        Wal wal = Wal.create(directory, ByteString.EMPTY);
        for (int term = 1; term <= TERMS; term++) {
            wal.append(List.of(EncodedEntry.of(term, term, 0, "x".repeat(400).getBytes(UTF_8))),
                    new WalState(term, term, 0));
            wal.sync();
        }
    }

    private static List<?> start(WalDirectory directory) {
        if (!directory.holdsLog()) {
            Wal.create(directory, ByteString.EMPTY).close();
        }
        OpenedWal opened = Wal.open(directory, WalPosition.START, 0);
        opened.wal().close();
        return List.of(
                opened.contents().last(), opened.contents().state(), directory.segmentFiles());
    }
}
