package kv.integration.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DefragmentRequest;
import kv.api.pb.etcdserverpb.DefragmentResponse;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.integration.space.MixedWrites.DataKind;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// A member with the auto-compaction mode `space` and a backup gets seeded kinds of data. Its files
/// must stay within the bounds of docs/reference/storage.md and docs/reference/backup.md, and a
/// restore must equal the model. `kvd.seed`, `kvd.engines` and `kvd.quota.mb` choose other large
/// rounds.
class SpaceBoundsIT {

    private static final long MB = 1 << 20;
    private static final int CATCH_UP_ENTRIES = 20;
    /// The manual's bound on the log: its allowance for unsynced entries, plus the catch-up
    /// entries.
    private static final long MAX_LOG_BYTES = (256 + CATCH_UP_ENTRIES) * MB;
    private static final long BACKUP_LOG_BYTES = 512 * MB;
    /// A verification or restore reads more than a gigabyte in the larger rounds.
    private static final Duration BACKUP_READ_TIMEOUT = Duration.ofMinutes(10);
    private static final List<DataKind> CHANGING_KINDS =
            List.of(DataKind.RANDOM, DataKind.JSON, DataKind.LONG_KEYS, DataKind.LEASED);

    @TempDir
    Path tempDirectory;

    @Tag("long")
    @Test
    void holdForASmallStore() throws IOException {
        new Round(1, "rocksdb", 8 * MB).run(6);
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> holdForLargerStores() {
        Long one = Long.getLong("kvd.seed");
        long quotaBytes = Long.getLong("kvd.quota.mb", 96) * MB;
        String[] engines = System.getProperty("kvd.engines", "rocksdb,mapdb").split(",");
        return (one == null ? LongStream.of(2, 3) : LongStream.of(one)).boxed().flatMap(seed ->
                Stream.of(engines).map(engine -> DynamicTest.dynamicTest(
                        engine + ", seed " + seed,
                        () -> new Round(seed, engine, quotaBytes).run(30))));
    }

    @Tag("long")
    @Test
    void theLogStaysBoundedUnderWritesThatChangeNothing() throws IOException {
        try (ProcessMember member = ProcessMember.kvd(tempDirectory.resolve("data"))
                .with("--snapshot-catchup-entries=" + CATCH_UP_ENTRIES).start();
                var log = new FolderSizePoller(member.directory().resolve("member/wal"))) {
            var writes = new MixedWrites(new Random(1), member.rpc(), new KeyModel());
            writeWithoutEffect(writes, MAX_LOG_BYTES + 200 * MB);
            assertAtMost(MAX_LOG_BYTES, log.takePeakBytes(), "the log");

            member.stop();
            member.start("--backup-url=" + tempDirectory.resolve("unavailable").toUri());
            writeWithoutEffect(writes, MAX_LOG_BYTES + BACKUP_LOG_BYTES + 100 * MB);
            assertAtMost(MAX_LOG_BYTES + BACKUP_LOG_BYTES, log.takePeakBytes(), "with a backup");
        }
    }

    private static void writeWithoutEffect(MixedWrites writes, long bytes) {
        for (long done = 0; done < bytes; done += MB) {
            writes.writeWithoutEffect((int) MB - 1_000);
        }
    }

    private static void assertAtMost(double boundBytes, long bytes, String what) {
        assertTrue(bytes <= boundBytes, what + ": " + bytes + " bytes exceed " + (long) boundBytes);
    }

    /// One seeded run of the test on one member and one engine.
    private final class Round {

        private final Random random;
        private final String engine;
        private final boolean usesRocksDb;
        private final long quotaBytes;
        private final Path folder;
        private final Path backup;
        private final KeyModel model = new KeyModel();
        private ProcessMember member;
        private MixedWrites writes;
        private long highestInUseBytes;

        Round(long seed, String engine, long quotaBytes) throws IOException {
            // Scramble the seed, because neighbouring seeds give nearly equal first random numbers.
            random = new Random(new Random(seed).nextLong());
            this.engine = engine;
            usesRocksDb = engine.equals("rocksdb");
            this.quotaBytes = quotaBytes;
            folder = tempDirectory.resolve(engine + seed);
            backup = Files.createDirectories(folder.resolve("backup"));
        }

        void run(int bursts) throws IOException {
            try (ProcessMember started = newMember("data")
                    .with("--quota-backend-bytes=" + quotaBytes,
                            "--snapshot-catchup-entries=" + CATCH_UP_ENTRIES)
                    .start("--auto-compaction-mode=space", "--backup-url=" + backup.toUri(),
                            "--backup-max-lag=1s", "--backup-snapshot-interval=30s");
                    var files =
                            new FolderSizePoller(started.directory().resolve("member/" + engine));
                    var log = new FolderSizePoller(started.directory().resolve("member/wal"))) {
                member = started;
                writes = new MixedWrites(random, member.rpc(), model);
                churn(bursts);
                assertRestores();
                member.stop();
                member.start();
                fillWithKeysAndReclaim();
                if (usesRocksDb) {
                    assertAtMost(diskBoundBytes(), files.takePeakBytes(), "the engine's files");
                }
                assertShrinks(files);
                assertAtMost(MAX_LOG_BYTES + BACKUP_LOG_BYTES, log.takePeakBytes(), "the log");
                assertSnapshotFits();
            }
        }

        /// Asserts that a member that receives a snapshot needs only the sender's space in use,
        /// plus a margin for the files that do not count as in use.
        private void assertSnapshotFits() throws IOException {
            try (ProcessMember receiver = newMember("receiver");
                    var files =
                            new FolderSizePoller(receiver.directory().resolve("member"), "wal")) {
                receiver.start("--name=receiver", "--replica", "--join", member.clientUrl());
                Await.until("the snapshot is installed",
                        () -> receiver.log().contains("applied snapshot"));
                assertAtMost(inUseBytes() + (usesRocksDb ? 6 : 64) * MB, files.takePeakBytes(),
                        "the files of a member that receives a snapshot");
                model.assertMatchesServer(receiver.rpc(), model.revision());
            }
        }

        private ProcessMember newMember(String name) throws IOException {
            return ProcessMember.kvd(folder.resolve(name)).with("--storage-engine=" + engine);
        }

        private long quotaPercentBytes(int percent) {
            return quotaBytes / 100 * percent;
        }

        /// The disk space that the manual says RocksDB needs.
        private long diskBoundBytes() {
            return 2 * highestInUseBytes + 256 * MB;
        }

        private long inUseBytes() {
            long bytes = member.status().getDbSizeInUse();
            highestInUseBytes = Math.max(highestInUseBytes, bytes);
            return bytes;
        }

        /// Writes and deletes bursts of data. The live data stays below 55 % of the quota, so
        /// automatic compaction must always free enough space.
        private void churn(int bursts) throws IOException {
            // RocksDB shrinks this oldest history a hundredfold, so the first steps free nothing.
            for (int i = 0; i < 8; i++) {
                writeBurst(DataKind.ZEROS, 1);
            }
            // RocksDB shrinks this JSON at least fourfold.
            for (int i = random.nextInt(1, 4) * (usesRocksDb ? 4 : 1); i > 0; i--) {
                writeBurst(DataKind.LASTING_JSON, Integer.MAX_VALUE / 2);
            }
            long lastingBytes = model.liveBytes();
            for (int i = 0; i < bursts || compactRevision() <= 0; i++) {
                assertTrue(i < 100, "the mode never compacts");
                while (model.liveBytes() - lastingBytes > quotaPercentBytes(20)
                        || random.nextInt(8) == 0) {
                    writes.delete(CHANGING_KINDS.get(random.nextInt(CHANGING_KINDS.size())));
                }
                writes.writeWithoutEffect(random.nextInt((int) Math.min(MB, quotaPercentBytes(2))));
                writeBurst(CHANGING_KINDS.get(random.nextInt(CHANGING_KINDS.size())),
                        1 << random.nextInt(14));
                long compacted = compactRevision();
                // A step that removes kept tombstones also takes the revision after them.
                assertTrue(compacted <= 0
                        || model.historyBytesFrom(compacted - 1) >= quotaPercentBytes(10),
                        "the compaction at " + compacted + " was within the newest tenth");
            }
            model.assertMatchesServer(member.rpc(), model.revision());
        }

        /// Writes a burst of data, and waits for room, because the manual allows faster writes to
        /// fail. The room suffices for this burst, which may not count yet, and for the next.
        private void writeBurst(DataKind kind, int keys) throws IOException {
            writeAndAwaitMeasurement(kind, quotaPercentBytes(8), keys);
            Await.until("the mode has made room", () -> inUseBytes() < quotaPercentBytes(76));
        }

        /// Writes data, and waits for a measurement that includes all data written before it.
        private void writeAndAwaitMeasurement(DataKind kind, long bytes, int keys)
                throws IOException {
            // A hash waits for the engine's commits, which can be several bursts behind.
            member.hashKv(0);
            long beforeBytes = inUseBytes();
            writes.write(kind, bytes, keys);
            Await.until("the member has measured", () -> inUseBytes() != beforeBytes);
        }

        private long compactRevision() throws IOException {
            return (long) member.metric("etcd_debugging_mvcc_compact_revision");
        }

        private void assertRestores() throws IOException {
            Await.until("the backup is complete",
                    () -> member.metric("kvd_backup_revision") >= model.revision());
            LinkedImage.BUILT.kvd().withTimeout(BACKUP_READ_TIMEOUT)
                    .succeed("backup", "verify", backup.toUri());
            long revision = random.nextLong(model.revision() / 2, model.revision() + 1);
            try (ProcessMember restored = newMember("restored");
                    var files = new FolderSizePoller(restored.directory())) {
                LinkedImage.BUILT.kvd().withTimeout(BACKUP_READ_TIMEOUT).succeed(
                        "backup", "restore", backup.toUri(), restored.identityFlags(),
                        "--storage-engine", engine, "--to-revision", revision, "--bump-revision=0");
                if (usesRocksDb) {
                    assertAtMost(diskBoundBytes(), files.takePeakBytes(), "the files of a restore");
                }
                assertEquals(revision, restored.start().revision());
                model.assertMatchesServer(restored.rpc(), revision);
            }
        }

        /// Follows the section "No space" of docs/recovery.md, with keys that are larger than their
        /// values.
        private void fillWithKeysAndReclaim() throws IOException {
            Stream.of(DataKind.values()).forEach(writes::delete);
            compact();
            defragment();
            var refusal = assertThrows(StatusRuntimeException.class, () -> {
                while (model.liveBytes() < 3 * quotaBytes) {
                    long bytes = Math.max(quotaPercentBytes(4), (quotaBytes - inUseBytes()) / 2);
                    writeAndAwaitMeasurement(DataKind.LONG_KEYS, bytes, Integer.MAX_VALUE / 2);
                }
            });
            assertEquals(Status.Code.RESOURCE_EXHAUSTED, refusal.getStatus().getCode());
            Await.until("the alarm is raised", () -> member.status().getErrorsCount() > 0);
            writes.delete(DataKind.LONG_KEYS);
            LinkedImage.BUILT.kvsh().succeed("--endpoints", member.clientUrl(), "reclaim");
            inUseBytes();
            writes.write(DataKind.RANDOM, quotaPercentBytes(30), 1 << 14);
            writes.write(DataKind.RANDOM, quotaPercentBytes(10), 1 << 14);
        }

        private void assertShrinks(FolderSizePoller files) throws IOException {
            compact();
            double boundBytes = 1.25 * model.liveBytes() + 32 * MB;
            Await.until("the space in use is below " + boundBytes,
                    () -> inUseBytes() <= boundBytes);
            if (usesRocksDb) {
                Await.until("the files of the idle member have shrunk",
                        () -> files.bytes() <= 1.7 * inUseBytes() + 32 * MB);
            }
            long neededBytes = usesRocksDb ? 144 * MB : inUseBytes() + 64 * MB;
            files.takePeakBytes();
            long beforeBytes = files.bytes();
            defragment();
            assertAtMost(beforeBytes + neededBytes, files.takePeakBytes(), "during defrag");
            assertAtMost(model.liveBytes() + 4 * MB, inUseBytes(), "in use after defrag");
            Await.until("the files are as large as the space in use",
                    () -> files.bytes() <= inUseBytes() + (usesRocksDb ? 6 : 64) * MB);
            model.assertMatchesServer(member.rpc(), model.revision());
        }

        private void compact() {
            member.rpc().unary("etcdserverpb.KV/Compact", CompactionRequest.newBuilder()
                    .setRevision(model.revision()).setPhysical(true).build(),
                    CompactionResponse.getDefaultInstance());
        }

        private void defragment() {
            member.rpc().unary("etcdserverpb.Maintenance/Defragment",
                    DefragmentRequest.getDefaultInstance(),
                    DefragmentResponse.getDefaultInstance());
        }
    }
}
