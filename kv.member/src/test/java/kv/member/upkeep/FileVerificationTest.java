package kv.member.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.member.loop.Clock;
import kv.store.file.DiskFiles;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileVerificationTest {

    private static final long HOUR_NS = Duration.ofHours(1).toNanos();
    private static final int ROWS = 20;

    private final List<Integer> read = new ArrayList<>();
    private WalDirectory log;
    private FileVerification verification;
    private long nowNs;

    @TempDir
    Path temp;

    /// Has rows of half a MiB in the table of keys.
    private final class Rows implements StorageReads {

        private final byte[] value = new byte[1 << 19];

        @Override
        public byte[] get(Table table, byte[] key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            for (int row = 0; table == Table.KEY && row < ROWS; row++) {
                byte[] key = {(byte) row};
                if (Arrays.compare(key, from) >= 0 && read.add(row) && !visitor.row(key, value)) {
                    return;
                }
            }
        }
    }

    @BeforeEach
    void writeThreeSegments() {
        log = new WalDirectory(DiskFiles.INSTANCE, temp.resolve("wal"), 3 << 19);
        try (Wal wal = Wal.create(log, ByteString.copyFromUtf8("ids"), List.of(),
                new WalState(1, 0, 0))) {
            for (long index = 1; log.segmentFiles().size() < 3; index++) {
                wal.append(List.of(EncodedEntry.of(index, 1, 0, new byte[100_000])), null);
                wal.sync();
            }
        }
        verification = new FileVerification(HOUR_NS, new FileVerification.Parts(Rows::new, log,
                Clock.SYSTEM, (step, _) -> step.run()), MetricRegistry.none());
    }

    /// Runs until the loop waits for its next pass, and returns how long this one took.
    private Duration pass() {
        long startNs = nowNs;
        long lastNs;
        do {
            lastNs = nowNs;
            verification.doWork(nowNs);
            nowNs = verification.nextDeadlineNs();
        } while (nowNs < startNs + HOUR_NS);
        return Duration.ofNanos(lastNs - startNs);
    }

    @Test
    void eachPassReadsEveryRowOnceAndSlowly() {
        assertTrue(pass().toMillis() > 1500, "13 MiB at 8 MiB/s");
        assertEquals(ROWS, read.size());
        assertEquals(ROWS, read.stream().distinct().count());
        pass();
        assertEquals(2 * ROWS, read.size());
        assertEquals(Optional.empty(), verification.damage());
    }

    @Test
    void aDamagedSegmentIsReportedUntilItIsReleased() throws IOException {
        Path second = log.segmentFiles().get(1);
        try (var file = new RandomAccessFile(second.toFile(), "rw")) {
            file.seek(1_400_000);
            file.write(1);
        }
        pass();
        String damage = verification.damage().orElseThrow();
        assertTrue(damage.startsWith(second + " has a record with a wrong checksum"), damage);
        Files.delete(log.segmentFiles().getFirst());
        Files.delete(second);
        pass();
        assertEquals(Optional.empty(), verification.damage());
    }
}
