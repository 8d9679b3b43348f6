package kv.member.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.Clock;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.file.DiskFiles;
import kv.store.mvcc.Headers;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.WriteTxn;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileVerificationTest {

    private static final long HOUR_NS = Duration.ofHours(1).toNanos();

    private final MvccStore store = MvccStore.open(new HeapEngine(HeapState.EMPTY),
            MvccOptions.defaults(), Headers.REVISION_ONLY);
    private WalDirectory log;
    private FileVerification verification;
    private long nowNs;
    private long storedBytes;

    @TempDir
    Path temp;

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
        start();
    }

    private void start() {
        verification = new FileVerification(HOUR_NS, new FileVerification.Dependencies(
                store::view, temp, log, Clock.SYSTEM, (step, again) -> step.run(), 0,
                () -> storedBytes), MetricRegistry.none());
        turn();
    }

    private void turn() {
        verification.doWork(nowNs);
        nowNs = verification.nextDeadlineNs();
    }

    private void putMebibyte() {
        WriteTxn txn = store.begin(store.appliedIndex() + 1, 1);
        txn.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k"))
                .setValue(ByteString.copyFrom(new byte[1 << 20])).build());
        txn.end();
        store.seal();
        store.committer().finishBatches(store::appliedIndex);
        store.publish();
    }

    /// Runs until the loop waits for its next pass, and returns how many seconds this one took.
    private long pass() {
        long startNs = nowNs;
        long lastNs;
        do {
            lastNs = nowNs;
            turn();
        } while (nowNs - lastNs < HOUR_NS / 2);
        return Duration.ofNanos(lastNs - startNs).toSeconds();
    }

    @Test
    void aPassReadsAMebibyteASecondAndContinuesAfterARestart() throws IOException {
        Files.createDirectory(temp.resolve("member"));
        long empty = pass();
        IntStream.range(0, 32).forEach(unused -> putMebibyte());
        assertEquals(empty + 64, pass(), "each row is read twice");
        IntStream.range(0, 61).forEach(unused -> turn());
        start();
        assertEquals(empty + 4, pass());
        assertEquals(empty + 64, pass());
        assertEquals(Optional.empty(), verification.logDamage());
    }

    @Test
    void aStoreOf100GigabytesIsReadFastEnoughToEndInHalfADay() {
        storedBytes = 100_000_000_000L;
        long empty = pass();
        IntStream.range(0, 25).forEach(unused -> putMebibyte());

        long bytesPerSecond = (25 << 20) / (pass() - empty);
        assertEquals(11, Duration.ofSeconds(storedBytes / bytesPerSecond).toHours(), 1);
    }

    @Test
    void aPassLeavesOutWhatIsWrittenAfterItsBeginning() {
        putMebibyte();
        long whole = pass();
        turn();
        putMebibyte();
        assertEquals(whole - 1, pass());
    }

    @Test
    void aDamagedSegmentIsReportedUntilItIsReleased() throws IOException {
        Path second = log.segmentFiles().get(1);
        try (var file = new RandomAccessFile(second.toFile(), "rw")) {
            file.seek(1_400_000);
            file.write(1);
        }
        pass();
        String damage = verification.logDamage().orElseThrow();
        assertTrue(damage.startsWith(second + " has a record with a wrong checksum"), damage);
        Files.delete(log.segmentFiles().getFirst());
        Files.delete(second);
        pass();
        assertEquals(Optional.empty(), verification.logDamage());
    }
}
