package kv.daemon.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.Table;
import kv.daemon.ToolFixtures;
import kv.daemon.backup.restore.RestoreSpace;
import kv.member.backup.archive.ApplySettings;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.EngineSize;
import kv.member.backup.archive.LogPiece;
import kv.member.backup.archive.PieceOrigin;
import kv.member.backup.archive.WriterNotes;
import kv.member.config.PluginConfig;
import kv.store.bolt.BoltStream;
import kv.store.bolt.EngineLoader;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.KeyValueCodec.Stamp;
import kv.store.schema.LeaseRow;
import kv.store.schema.MemberRow;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;
import kv.store.wal.EncodedEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the disk space that `kvd backup restore` needs, and the files that it leaves behind. The
/// snapshot has index 5.
class RestoreSpaceTest implements Providers {

    private static final long HUGE_BYTES = 2_000_000_000_000_000_000L;
    private static final int VALUE_BYTES = 30_000;

    @TempDir
    Path temp;

    private Path disk;
    private Path backup;
    /// Runs before each commit of an engine.
    private Runnable beforeCommit = () -> { };
    private long peakBytes;

    @BeforeEach
    void createDirectories() throws IOException {
        disk = Files.createDirectory(temp.resolve("disk"));
        backup = Files.createDirectory(temp.resolve("backup"));
    }

    private static PieceOrigin origin(EngineSize size) {
        return new PieceOrigin(1, 1, "test", 1, new ApplySettings(2, 1, ""),
                WriterNotes.NONE, size);
    }

    private void store(ArchiveStep step) throws IOException {
        try (BackupTarget target = backupTarget(
                backup.toUri(), Optional.empty(), PluginConfig.STANDARD)) {
            step.run(new BackupArchive(target));
        }
    }

    private interface ArchiveStep {
        void run(BackupArchive archive) throws IOException;
    }

    /// Writes a snapshot with compressible values, an old member, a removed member, and a lease
    /// with a checkpoint.
    private void writeSnapshot(int values, EngineSize size) throws IOException {
        try (StorageEngine state = ToolFixtures.engine("heap").open(temp, StorageOptions.small())) {
            var loader = new EngineLoader(state);
            for (int revision = 2; revision < values + 2; revision++) {
                loader.row(Table.KEY, RevisionKey.of(revision, 0), KeyValueCodec.encode(
                        ("key " + revision).getBytes(UTF_8), new Stamp(revision, revision, 1, 0),
                        ByteString.copyFrom(new byte[VALUE_BYTES])));
            }
            loader.row(Table.LEASE, LeaseRow.key(7), new LeaseRow(7, 600, 30).encode());
            loader.row(Table.MEMBERS_REMOVED, MemberRow.key(8), "removed".getBytes(UTF_8));
            loader.row(Table.MEMBERS, MemberRow.key(9),
                    new MemberRow(9, List.of("http://old:1"), false, "", List.of()).encode());
            loader.row(Table.META, MetaRows.key(MetaRows.CONSISTENT_INDEX), MetaRows.number(5));
            loader.finish(new EngineLoader.Contents(Set.of(), List.of(), 5));
            store(archive -> archive.writeSnapshot(
                    BackupPiece.snapshot("a", new BackupMoment(5, values + 1, 5), 0), origin(size),
                    BoltStream.of(state, () -> false).orElseThrow(), () -> { }));
        }
    }

    /// Writes a log piece with one empty entry, to follow a snapshot with one value.
    private void writeLog(long index, EngineSize size) throws IOException {
        store(archive -> archive.writeLog(new LogPiece(
                new BackupPiece("a", BackupPiece.Kind.FIRST_LOG_OF_HOUR, index, index, 2, index, 0),
                origin(size), List.of(new BackupMoment(index, 2, index)), 0,
                List.of(EncodedEntry.empty(index, 1)))));
    }

    private String restore(int exitCode, String... flags) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        int code = new BackupProgram(this, out, out).run(Stream.concat(
                Stream.of("restore", backup.toUri().toString()), Stream.of(flags)).toList());
        assertEquals(exitCode, code, bytes.toString(UTF_8));
        return bytes.toString(UTF_8);
    }

    private String dataDirectory() {
        return "--data-dir=" + disk.resolve("data");
    }

    private static long bytesIn(File file) {
        File[] inside = file.listFiles();
        return inside == null ? file.length()
                : Stream.of(inside).mapToLong(RestoreSpaceTest::bytesIn).sum();
    }

    @Test
    void needsNoUncompressedCopy() throws IOException {
        int values = 1000;
        writeSnapshot(values, EngineSize.UNKNOWN);
        beforeCommit = () -> peakBytes = Math.max(peakBytes, bytesIn(disk.toFile()));
        restore(0, dataDirectory());
        assertTrue(peakBytes > 0 && peakBytes < values * VALUE_BYTES / 6, peakBytes + " bytes");
    }

    @ParameterizedTest
    @CsvSource({"rocksdb", "mapdb"})
    void aDirectoryHasTheRowsThatItGetsThroughASnapshotFile(String engine) throws IOException {
        writeSnapshot(1, EngineSize.UNKNOWN);
        writeLog(6, EngineSize.UNKNOWN);
        String flag = "--storage-engine=" + engine;
        restore(0, dataDirectory(), flag, "--bump-revision=1000000000",
                "--initial-cluster-token=etcd-cluster");
        Path file = disk.resolve("file.db");
        restore(0, "--snapshot-file=" + file, flag, "--bump-revision=1000000000");
        var quiet = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        assertEquals(0, new SnapshotProgram(this, quiet, quiet).run(List.of(
                "restore", file.toString(), "--data-dir=" + disk.resolve("other"), flag,
                "--bump-revision=0")));
        assertEquals(rows("other", engine), rows("data", engine));
    }

    private List<String> rows(String directory, String name) {
        try (StorageEngine engine = ToolFixtures.engine(name).open(
                disk.resolve(directory + "/member/" + name), StorageOptions.small())) {
            List<String> rows = new ArrayList<>(
                    List.of("index " + engine.lastCommit().consistentIndex()));
            for (Table table : Table.values()) {
                engine.scan(table, new byte[0], null, (key, value) -> rows.add(
                        table + " " + HexFormat.of().formatHex(key) + " "
                                + Arrays.hashCode(value)));
            }
            return rows;
        }
    }

    @Test
    void saysBeforeItBeginsHowMuchRoomTheChosenMomentNeeds() throws IOException {
        writeSnapshot(1, new EngineSize("rocksdb", 1));
        writeLog(6, new EngineSize("rocksdb", 1));
        writeLog(7, new EngineSize("rocksdb", HUGE_BYTES));
        String refusal = restore(1, dataDirectory());
        assertTrue(refusal.contains("needs at least 2.0 EB in " + disk), refusal);
        assertFalse(refusal.contains("starting"), refusal);
        assertEquals(0, disk.toFile().list().length);
        restore(0, dataDirectory(), "--to-index=6");
        restore(0, "--snapshot-file=" + disk.resolve("file.db"), "--storage-engine=mapdb");
    }

    @Test
    void estimatesFromTheSnapshotIfNothingIsRecordedAndAddsAFile() throws IOException {
        writeSnapshot(100, EngineSize.UNKNOWN);
        store(archive -> {
            BackupPiece snapshot = archive.catalog().getFirst().snapshots().getFirst();
            long storedBytes = Files.size(backup.resolve(snapshot.name()));
            assertEquals(storedBytes, RestoreSpace.of(archive,
                    new RestoreSpace.Plan(snapshot, snapshot, "rocksdb", false), disk)
                    .neededBytes());
            assertEquals(storedBytes + archive.header(snapshot).sizeBytes(), RestoreSpace.of(
                    archive, new RestoreSpace.Plan(snapshot, snapshot, "rocksdb", true), disk)
                    .neededBytes());
        });
    }

    @Test
    void aDiskThatFillsUpIsNamedAndLeftEmpty() throws IOException {
        writeSnapshot(1, EngineSize.UNKNOWN);
        beforeCommit = () -> {
            throw new StorageException("write failed", new IOException("No space left on device"));
        };
        for (String flag : List.of("--snapshot-file=" + disk.resolve("file.db"), dataDirectory())) {
            String error = restore(1, flag);
            assertTrue(error.contains("a disk is full, or df -i"), error);
            assertTrue(error.contains("free in " + disk), error);
            assertEquals(0, bytesIn(disk.toFile()));
        }
        beforeCommit = () -> { };
        restore(0, dataDirectory());
    }

    /// The log of the member is created last. Here a file is in the way of its directory.
    @Test
    void aLogThatCannotBeCreatedUndoesTheRestore() throws IOException {
        writeSnapshot(1, EngineSize.UNKNOWN);
        Path obstacle = disk.resolve("volume");
        beforeCommit = () -> assertDoesNotThrow(() -> Files.write(obstacle, new byte[0]));
        String log = "--wal-dir=" + obstacle.resolve("wal");
        restore(1, dataDirectory(), log);
        assertEquals(0, bytesIn(disk.toFile()));
        beforeCommit = () -> { };
        Files.delete(obstacle);
        restore(0, dataDirectory(), log);
    }

    @Override
    public StorageProvider storage(String engine, PluginConfig plugins) {
        return intercept(StorageProvider.class, ToolFixtures.engine(engine));
    }

    private <T> T intercept(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type},
                (_, method, arguments) -> {
                    if (method.getName().equals("commit")) {
                        beforeCommit.run();
                    }
                    Object result = method.invoke(real, arguments);
                    return result instanceof StorageEngine engine
                            ? intercept(StorageEngine.class, engine) : result;
                }));
    }

    @Override
    public ClientProvider client() {
        throw new AssertionError("a backup is read without a member");
    }
}
