package kv.daemon.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.ToolFixtures;
import kv.daemon.backup.Providers;
import kv.daemon.backup.SnapshotProgram;
import kv.member.config.PluginConfig;
import kv.member.offline.takeover.EtcdTakeover;
import kv.store.file.CheckedFile;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the offline tools on a member that was taken over from a killed etcd 3.4, so that its
/// engine is missing the last entries of its log.
class RecoveryToolsTest {

    /// The `hashkv` results of etcd: just before it was killed, and for the last revision in its
    /// database.
    private static final String HASH = "684120033, 97, 35";
    private static final String STORED_HASH = "1959126422, 94, 35";

    @TempDir
    Path temp;

    private Path kvd;
    private Path saved;

    private record Plugins() implements Providers {

        @Override
        public StorageProvider storage(String engine, PluginConfig plugins) {
            return ToolFixtures.engine(engine);
        }

        @Override
        public ClientProvider client() {
            throw new AssertionError("a tool for a stopped member needs no client");
        }
    }

    @BeforeEach
    void choose() {
        kvd = temp.resolve("kvd");
        saved = temp.resolve("saved.db");
    }

    private void takeOver() throws IOException {
        ToolFixtures.unpack("v3.4.23-full-kill9", kvd);
        try (DataDirectory directory = DataDirectory.open(DiskFiles.INSTANCE, kvd)) {
            EtcdTakeover.run(DiskFiles.INSTANCE, directory,
                    WalDirectory.of(DiskFiles.INSTANCE, directory.walDirectory()),
                    ToolFixtures.engine("rocksdb"), () -> { });
        }
    }

    private static String run(int exitCode, Object... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        List<String> words = Stream.of(arguments).map(Object::toString).toList();
        int code = words.getFirst().equals("snapshot")
                ? new SnapshotProgram(new Plugins(), out, out).run(words.subList(1, words.size()))
                : new OfflineProgram(new Plugins(), out, out).run(words);
        String text = output.toString(StandardCharsets.UTF_8).strip();
        assertEquals(exitCode, code, text);
        return text;
    }

    private static void assertContains(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }

    private String save(int exitCode, String... flags) {
        return run(exitCode, Stream.concat(
                Stream.of("snapshot", "save", saved, "--data-dir", kvd), Stream.of(flags))
                .toArray());
    }

    @Test
    void aWrongOptionIsNoDamage() throws IOException {
        takeOver();
        String verified = run(1, "verify", kvd, "--storage-option", "colour=red");
        assertContains("storage engine: not checked: storage engine rocksdb has no setting",
                verified);
        assertFalse(verified.contains(" damaged"), verified);
        assertFalse(save(1, "--storage-option", "colour=red").contains("--allow-damage"));
    }

    private static void flip(Path file, long offset) throws IOException {
        try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw")) {
            opened.seek(offset);
            int before = opened.read();
            opened.seek(offset);
            opened.write(before ^ 1);
        }
    }

    private static int find(Path file, byte[] bytes) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1)
                .lastIndexOf(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    private void damageEntry(long index) throws IOException {
        WalDirectory log = WalDirectory.of(DiskFiles.INSTANCE, kvd.resolve("member/wal"));
        Path file = log.segmentFiles().getFirst();
        flip(file, 3 + find(file, Wal.inspect(log, 0, entry -> entry.index() == index)
                .entries().getFirst().content()));
    }

    private void damageEngine() throws IOException {
        try (Stream<Path> files = Files.list(kvd.resolve("member/rocksdb"))) {
            for (Path table : files.filter(file -> file.toString().endsWith(".sst")).toList()) {
                flip(table, 20);
            }
        }
    }

    private JsonObject inspect(int exitCode, Path directory) {
        return JsonParser.parseString(run(exitCode, "inspect", directory, "-w", "json"))
                .getAsJsonObject();
    }

    @Test
    void commandsThatReadSeeTheLogAndChangeNothing() throws IOException {
        takeOver();
        final Map<String, Integer> before = ToolFixtures.fileHashes(kvd);

        assertEquals(HASH, run(0, "hashkv", kvd));
        assertContains("log: ok, entries up to 143", run(0, "verify", kvd));
        JsonObject report = inspect(0, kvd);
        assertEquals(143, report.get("commitIndex").getAsLong());
        assertTrue(report.get("appliedIndex").getAsLong() < 143);
        assertContains("all entries up to 143", save(0));

        assertEquals(before, ToolFixtures.fileHashes(kvd));
        assertEquals(HASH, run(0, "hashkv", saved));
    }

    @Test
    void allCommandsRefuseADirectoryInUse() throws IOException {
        takeOver();
        try (DataDirectory _ = DataDirectory.open(DiskFiles.INSTANCE, kvd)) {
            for (String command : List.of("hashkv", "verify", "inspect")) {
                assertContains("is used by another process", run(1, command, kvd));
            }
            assertContains("is used by another process", run(1, "defrag", "--data-dir", kvd));
            assertContains("is used by another process", save(1));
        }
    }

    @Test
    void damageOfAnAppliedEntryCostsNothing() throws IOException {
        takeOver();
        damageEntry(100);
        assertContains(".wal at offset ", run(1, "verify", kvd));
        assertEquals(143, inspect(1, kvd).get("lastIndex").getAsLong());
        assertContains("nothing is missing", save(0));
        assertEquals(HASH, run(0, "hashkv", saved));
    }

    @Test
    void aLossIsNamedAndNeedsTheFlag() throws IOException {
        takeOver();
        long first = inspect(0, kvd).get("appliedIndex").getAsLong() + 1;
        damageEntry(first);
        String loss = "entries " + first + " to 143 are missing";
        assertContains(loss, save(1));
        assertContains(loss, run(1, "hashkv", kvd));
        assertFalse(Files.exists(saved));
        assertContains(loss, save(0, "--allow-damage"));
        assertEquals(STORED_HASH, run(0, "hashkv", saved));
    }

    @Test
    void withoutTheLogTheEngineIsSaved() throws IOException {
        takeOver();
        Path moved = Files.move(kvd.resolve("member/wal"), temp.resolve("wal"));
        assertContains("--wal-dir", save(1));
        assertContains("--wal-dir", run(1, "verify", kvd));
        assertContains("--wal-dir", run(1, "inspect", kvd));
        assertContains("are missing, if there were any", save(0, "--allow-damage"));
        assertEquals(STORED_HASH, run(0, "hashkv", saved));
        assertEquals(HASH, run(0, "hashkv", kvd, "--wal-dir", moved));
    }

    @Test
    void aLogFromEntryOneReplacesADamagedEngine() throws IOException {
        takeOver();
        damageEngine();
        assertContains("storage engine: damaged", run(1, "verify", kvd));
        assertEquals(1, inspect(1, kvd).getAsJsonArray("members").size());
        assertContains("--allow-damage", save(1));
        save(0, "--allow-damage");
        assertEquals(HASH, run(0, "hashkv", saved));
    }

    @Test
    void verifyNamesDamageThatOpeningTheEngineDoesNotMeet() throws IOException {
        takeOver();
        try (Stream<Path> files = Files.list(kvd.resolve("member/rocksdb"))) {
            for (Path table : files.filter(file -> file.toString().endsWith(".sst")).toList()) {
                flip(table, 20);
                String found = run(1, "verify", kvd);
                assertContains("storage engine: damaged", found);
                assertContains("log: ok", found);
                flip(table, 20);
            }
        }
    }

    @Test
    void theLogOfARestoredMemberDoesNotReplaceItsEngine() throws IOException {
        Path etcd = temp.resolve("etcd");
        ToolFixtures.unpack("v3.7.1-full-kill9", etcd);
        run(0, "snapshot", "restore", etcd.resolve("member/snap/db"), "--skip-hash-check",
                "--data-dir", kvd);
        damageEngine();
        assertContains("does not begin at entry 1", save(1, "--allow-damage"));
    }

    @Test
    void defragKeepsTheDatabaseOfAnEtcdThatHasRunAgain() throws IOException {
        takeOver();
        Files.copy(kvd.resolve("etcd-original/member/snap/db"), kvd.resolve("member/snap/db"),
                StandardCopyOption.REPLACE_EXISTING);
        Map<String, Integer> before = ToolFixtures.fileHashes(kvd);
        assertContains("etcd was started on this directory", run(1, "defrag", "--data-dir", kvd));
        assertEquals(before, ToolFixtures.fileHashes(kvd));

        Files.write(kvd.resolve("member/snap/db"), new byte[0]);
        assertEquals(HASH, run(0, "hashkv", kvd));
    }

    @Test
    void restoresAfterTheMemberWasMovedAside() throws IOException {
        takeOver();
        save(0);
        Files.move(kvd.resolve("member"), temp.resolve("aside"));
        Files.createDirectory(kvd.resolve("etcd-original.1"));
        Files.createDirectories(kvd.resolve("fixtures/peer")); // of --peer-auto-tls
        try (DataDirectory _ = DataDirectory.open(DiskFiles.INSTANCE, kvd)) {
            DiskFiles.INSTANCE.deleteTree(kvd.resolve("member"));
            assertContains("is used by another",
                    run(1, "snapshot", "restore", saved, "--data-dir", kvd));
        }
        run(0, "snapshot", "restore", saved, "--data-dir", kvd);
        assertEquals(HASH, run(0, "hashkv", kvd));
    }

    @Test
    void aRestoredMemberRefusesTheLogFromBeforeTheRestore() throws IOException {
        takeOver();
        save(0);
        Path old = Files.move(kvd.resolve("member/wal"), temp.resolve("wal"));
        Files.move(kvd.resolve("member"), temp.resolve("aside"));
        run(0, "snapshot", "restore", saved, "--data-dir", kvd);
        assertContains("is not the log of the restored member",
                run(1, "defrag", "--data-dir", kvd, "--wal-dir", old));

        Path own = kvd.resolve("member/wal");
        Path copy = Files.createDirectory(temp.resolve("copy"));
        for (Path file : WalDirectory.of(DiskFiles.INSTANCE, own).segmentFiles()) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }
        run(0, "defrag", "--data-dir", kvd, "--wal-dir", copy);
    }

    @Test
    void statusAndVerifyCheckTheHashOfASnapshot() throws IOException {
        takeOver();
        save(0);
        run(0, "snapshot", "status", saved);
        assertContains("SHA-256: ok", run(0, "verify", saved));
        flip(saved, Files.size(saved) - 1);
        assertContains("expected sha256", run(1, "snapshot", "status", saved));
        assertContains("SHA-256: damaged", run(1, "verify", saved));
    }

    @Test
    void findsDamageOfTheSavedIndex() throws IOException {
        takeOver();
        Path index = DataDirectory.savedIndex(kvd);
        new CheckedFile(DiskFiles.INSTANCE, index).write(out -> out.writeLong(1));
        assertContains("saved index: ok", run(0, "verify", kvd));
        flip(index, 0);
        assertContains("saved index: damaged", run(1, "verify", kvd));
    }

    @Test
    void inspectsAndVerifiesDirectoriesOfEtcd() throws IOException {
        for (String name : List.of("v3.4.23-full-kill9", "v3.4.23-joined-by-snapshot-clean",
                "v3.4.23-restored", "v3.7.1-full-kill9", "v3.7.1-restored")) {
            Path etcd = temp.resolve(name);
            ToolFixtures.unpack(name, etcd);
            final Map<String, Integer> before = ToolFixtures.fileHashes(etcd);
            JsonObject recorded = JsonParser.parseString(Files.readString(Path.of(
                    System.getProperty("kvd.root"), "tests/golden/disk/members", name + ".json")))
                    .getAsJsonObject();
            JsonObject report = inspect(0, etcd);
            assertEquals(recorded.get("member"), report.get("memberId"), name);
            assertEquals(recorded.get("cluster"), report.get("clusterId"), name);
            assertEquals(recorded.get("lastIndex"), report.get("lastIndex"), name);
            run(0, "verify", etcd);
            assertEquals(before, ToolFixtures.fileHashes(etcd));
        }
    }

    @Test
    void findsDamageInEachFileOfEtcd() throws IOException {
        ToolFixtures.unpack("v3.7.1-full-kill9", kvd);
        damageEntry(100);
        flip(kvd.resolve("member/snap/db"), 4096 + 40);
        flip(kvd.resolve("member/snap/0000000000000002-000000000000007e.snap"), 40);
        String found = run(1, "verify", kvd);
        assertContains("db is damaged at offset 4096", found);
        assertContains("7e.snap has a wrong checksum", found);
        assertContains(".wal at offset ", found);
    }
}
