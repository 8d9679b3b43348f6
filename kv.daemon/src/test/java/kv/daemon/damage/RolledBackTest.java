package kv.daemon.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.ToolFixtures;
import kv.daemon.backup.Providers;
import kv.daemon.backup.SnapshotProgram;
import kv.daemon.offline.OfflineProgram;
import kv.member.config.PluginConfig;
import kv.server.StartException;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A takeover is rolled back as kubeadm does it: etcd's files are copied over the directory, and
/// nothing is deleted. A second kvd writes the log that etcd would write afterwards.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RolledBackTest {

    private static final String ENGINE = "rocksdb";
    /// A recorded etcd member whose log begins at entry 1.
    private static final String YOUNG = "v3.4.23-basic-kill9";
    /// A recorded etcd member whose database has data that is in no log entry.
    private static final String RESTORED = "v3.7.1-restored";
    private static final String MOVE_AWAY = "move the file away";

    @TempDir
    Path temp;

    private Path data;
    private List<String> keysOfKvd;
    private List<String> keysOfEtcd;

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

    private static List<String> serve(Path directory, String prefix, int puts) {
        try (LocalServer server = new LocalServer(directory, ENGINE)) {
            for (int i = 0; i < puts; i++) {
                server.put(prefix + i, new byte[1]);
            }
            return server.keys();
        }
    }

    private void takeOver(String member, int puts) throws IOException {
        data = temp.resolve("data");
        ToolFixtures.unpack(member, data);
        keysOfKvd = serve(data, "undone", puts);
    }

    /// @param later the number of etcd's puts after the rollback; negative if it does not start
    private void rollBack(String member, int undone, int later) throws IOException {
        takeOver(member, undone);
        Path etcd = temp.resolve("etcd");
        ToolFixtures.unpack(member, etcd);
        keysOfEtcd = serve(etcd, "later", Math.max(0, later));
        Path backup = DataDirectory.etcdOriginal(etcd);
        copyOver(backup, "member");
        if (later >= 0) {
            copyOver(etcd, "member/wal");
        }
    }

    private void copyOver(Path from, String part) throws IOException {
        for (Path file : DataDirectories.files(from.resolve(part))) {
            Files.deleteIfExists(data.resolve(part).resolve(file));
        }
        DataDirectories.copy(from.resolve(part), data.resolve(part));
    }

    private String refusedStart() throws IOException {
        Map<Path, String> before = DataDirectories.checksums(data);
        StartException refusal = assertThrows(StartException.class,
                () -> LocalServer.flags(data, ENGINE).start().close());
        assertEquals(before, DataDirectories.checksums(data));
        return refusal.nextStep().orElseThrow();
    }

    private static String run(int exitCode, Object... arguments) {
        var output = new ByteArrayOutputStream();
        var out = new PrintStream(output, true, StandardCharsets.UTF_8);
        List<String> words = Stream.of(arguments).map(Object::toString).toList();
        int code = words.getFirst().equals("snapshot")
                ? new SnapshotProgram(new Plugins(), out, out).run(words.subList(1, words.size()))
                : new OfflineProgram(new Plugins(), out, out).run(words);
        String text = output.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, code, text);
        return text;
    }

    /// Moves the paths that the advice names in the group of the pattern.
    private void move(String advice, String pattern) throws IOException {
        Matcher paths = Pattern.compile(pattern).matcher(advice);
        assertTrue(paths.find(), advice);
        for (String path : paths.group(1).split(" (and )?")) {
            Files.move(Path.of(path), temp.resolve("moved-" + Path.of(path).getFileName()));
        }
    }

    @ParameterizedTest
    @CsvSource({YOUNG + ", 10, 30", RESTORED + ", 10, 30", RESTORED + ", 10, 0",
        RESTORED + ", 10, -1"})
    void theAdviceLeadsToTheDataOfEtcd(String member, int undone, int later) throws IOException {
        rollBack(member, undone, later);
        String advice = refusedStart();
        assertFalse(advice.contains(MOVE_AWAY), advice);
        move(advice, "takes it over again: (.*?)\\. For");
        assertEquals(keysOfEtcd, serve(data, "", 0));
    }

    @Test
    void theAdviceLeadsToTheDataOfKvd() throws IOException {
        rollBack(RESTORED, 10, 30);
        move(refusedStart(), "without later writes, move (.*?) to another");
        Path file = temp.resolve("kvd.db");
        run(0, "snapshot", "save", file, "--allow-damage", "--data-dir", data);
        run(0, "snapshot", "restore", file, "--data-dir", temp.resolve("new"));
        assertEquals(keysOfKvd, serve(temp.resolve("new"), "", 0));
    }

    @Test
    void aMemberOfAClusterIsToldToJoinAgain() throws IOException {
        rollBack(YOUNG, 10, -1);
        assertTrue(refusedStart().contains("remove this member and add it again"));
        Files.delete(EtcdGuard.path(data));
        assertTrue(refusedStart().contains("remove this member and add it again"));
    }

    @Test
    void theDatabaseMayGoIfTheEngineHasAppliedNoOtherWritesThanTheLogHas() throws IOException {
        rollBack(RESTORED, 0, 30);
        assertTrue(refusedStart().contains(MOVE_AWAY));
        Files.delete(EtcdGuard.path(data));
        assertEquals(keysOfEtcd, serve(data, "", 0));
    }

    /// An earlier release advised operators to move etcd's database away.
    @ParameterizedTest
    @CsvSource({YOUNG + ", false", YOUNG + ", true", RESTORED + ", false", RESTORED + ", true"})
    void nothingUsesTheLogAfterTheDatabaseWasMovedAway(String member, boolean withoutKeptDatabase)
            throws IOException {
        rollBack(member, 10, 30);
        if (withoutKeptDatabase) {
            Files.delete(EtcdGuard.path(DataDirectory.etcdOriginal(data)));
        }
        Files.delete(EtcdGuard.path(data));
        assertTrue(refusedStart().contains("put it back"));

        Map<Path, String> before = DataDirectories.checksums(data);
        for (String output : List.of(run(1, "verify", data), run(1, "inspect", data),
                run(1, "hashkv", data), run(1, "defrag", "--data-dir", data),
                run(1, "snapshot", "save", temp.resolve("mixed.db"), "--data-dir", data),
                run(1, "migrate", "--in-place", "--data-dir", data))) {
            assertTrue(output.contains("another history"), output);
        }
        assertEquals(before, DataDirectories.checksums(data));
    }

    @Test
    void offersNoTakeoverOfALogThatDoesNotFitTheDatabase() throws IOException {
        rollBack(YOUNG, 10, 30);
        DiskFiles.INSTANCE.deleteTree(data.resolve("member/wal"));
        assertTrue(refusedStart().contains("etcd's files cannot be taken over"));
    }

    @ParameterizedTest
    @ValueSource(strings = {YOUNG, RESTORED})
    void aDirectoryOfAReleaseWithoutTheGuardOpens(String member) throws IOException {
        takeOver(member, 10);
        Files.delete(EtcdGuard.path(data));
        assertEquals(keysOfKvd, serve(data, "", 0));
    }

    @Test
    void aRestoredMemberIsNotComparedWithTheKeptFilesOfItsFormerCluster() throws IOException {
        takeOver(YOUNG, 10);
        Path file = temp.resolve("kvd.db");
        run(0, "snapshot", "save", file, "--data-dir", data);
        Files.move(data.resolve("member"), temp.resolve("former"));
        run(0, "snapshot", "restore", file, "--data-dir", data);
        List<String> keys = serve(data, "new", 30);
        Files.delete(EtcdGuard.path(data));
        assertEquals(keys, serve(data, "", 0));
    }
}
