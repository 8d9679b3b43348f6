package kv.daemon.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.ToolFixtures;
import kv.daemon.init.InitCommand;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.WriterNotes;
import kv.member.config.PluginConfig;
import kv.member.offline.StoppedMemberState;
import kv.store.file.DiskFiles;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Both restores with `--config-file`. The test provides the plugins, to see what is asked of them.
class RestoreFromConfigTest implements Providers {

    private static final String MEMBERS = "--initial-cluster=m1=https://127.0.0.1:1";
    private static final String TOKEN = "--initial-cluster-token=new";

    @TempDir
    private Path temp;
    private Path config;
    private PluginConfig askedPlugins;
    private Optional<Path> askedKeyFile;

    @Override
    public StorageProvider storage(String engine, PluginConfig plugins) {
        askedPlugins = plugins;
        return ToolFixtures.engine(engine);
    }

    @Override
    public BackupTarget backupTarget(URI url, Optional<Path> keyFile, PluginConfig plugins) {
        askedKeyFile = keyFile;
        return Providers.super.backupTarget(url, Optional.empty(), PluginConfig.STANDARD);
    }

    @Override
    public ClientProvider client() {
        throw new AssertionError("a restore connects to no member");
    }

    @BeforeEach
    void writeBackupAndConfiguration() throws IOException {
        new HistoryFixture(Files.createDirectory(temp.resolve("backup")), "a", 0).writeSnapshot(5);
        config = Files.writeString(temp.resolve("kvd.yml"), """
                name: m1
                data-dir: %1$s/data
                wal-dir: %1$s/wal
                initial-advertise-peer-urls: https://127.0.0.1:1
                initial-cluster: m1=https://127.0.0.1:1
                initial-cluster-token: old
                storage-engine: mapdb
                plugin-option: [p.a=file, p.b=file]
                backup-url: file://%1$s/backup
                backup-key-file: keys
                """.formatted(temp));
    }

    private String restore(int exitCode, String program, String... flags) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        List<String> line = Stream.concat(
                Stream.of("restore", "--config-file=" + config), Stream.of(flags)).toList();
        int code = program.equals("backup") ? new BackupProgram(this, out, out).run(line)
                : new SnapshotProgram(this, out, out).run(line);
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, code, output);
        return output;
    }

    @Test
    void takesTheMemberAndItsBackupFromTheFile() {
        assertTrue(restore(0, "backup", MEMBERS, TOKEN).endsWith("--config-file " + config + "\n"));

        assertTrue(Files.exists(temp.resolve("data/member/mapdb")));
        assertTrue(Files.exists(temp.resolve("wal")));
        assertEquals(Optional.of(Path.of("keys")), askedKeyFile);
    }

    /// The new history is that of the restored member, whose writes the old end lacks.
    @Test
    void theCommandOfInitIsRefusedAfterItsClusterHasWrittenToTheBackup() throws IOException {
        Path backup = temp.resolve("backup");
        String[] command = initRestoreCommand();
        String first = restore(0, "backup", command);
        long cluster = StoppedMemberState.ids(SalvagedLog.read(WalDirectory.of(
                DiskFiles.INSTANCE, temp.resolve("wal")))).orElseThrow().getClusterID();
        long nowMs = Instant.now().toEpochMilli();
        var lineage = new HistoryLineage(HistoryLineage.Kind.RESTORED, "a", 5, nowMs);
        new HistoryFixture(backup, "b", nowMs, new WriterNotes(lineage, Optional.empty(), 0, 0),
                cluster, 1).writeSnapshot(9);
        Files.move(temp.resolve("data"), temp.resolve("first-data"));
        Files.move(temp.resolve("wal"), temp.resolve("first-wal"));

        assertTrue(first.contains("restored index 5, revision 6"), first);
        String second = restore(1, "backup", command);
        assertTrue(second.contains("has restored a cluster before"), second);
    }

    /// The flags for the moment that `kvd init restore` prints, with the members and the token.
    private String[] initRestoreCommand() {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        String folder = "--dir=" + temp.resolve("cluster");
        assertEquals(0, InitCommand.create(out, out).execute("m1=127.0.0.1", folder));
        assertEquals(0, InitCommand.create(out, out).execute("restore", folder));
        String moment = bytes.toString(StandardCharsets.UTF_8)
                .replaceFirst("(?s).*kvd backup restore (.*)--config-file.*", "$1");
        return (moment + MEMBERS + " " + TOKEN).split(" ");
    }

    @Test
    void saysIfLaterWritesAreLeftOut() throws IOException {
        new HistoryFixture(temp.resolve("backup"), "a", 0).writeLog(6, 8);
        String file = "--snapshot-file=" + temp.resolve("saved.db");

        assertTrue(restore(0, "backup", file, "--to-index=7").contains("has later writes"));
        assertFalse(restore(0, "backup", file).contains("has later writes"));
    }

    @Test
    void flagsWinAndASnapshotFileNeedsNoCluster() {
        String file = temp.resolve("saved.db").toString();
        restore(0, "backup", "--snapshot-file", file, "--backup-key-file=other");
        String output = restore(0, "snapshot", file, MEMBERS, TOKEN,
                "--data-dir=" + temp.resolve("other"), "--plugin-option=p.b=flag");

        assertTrue(output.contains("once that file has your --data-dir"), output);
        assertTrue(Files.exists(temp.resolve("other/member/mapdb")));
        assertEquals(Optional.of(Path.of("other")), askedKeyFile);
        assertEquals(Map.of("p", Map.of("a", "file", "b", "flag")), askedPlugins.options());
    }

    @Test
    void aDryRunChecksTheFileAndLeavesTheMembersDataAlone() throws IOException {
        Path file = temp.resolve("saved.db");
        restore(0, "backup", "--snapshot-file=" + file);
        restore(0, "snapshot", file.toString(), MEMBERS, TOKEN);
        Map<String, Integer> before = ToolFixtures.fileHashes(temp);
        restore(0, "snapshot", file.toString(), "--dry-run", MEMBERS, TOKEN);
        assertEquals(before, ToolFixtures.fileHashes(temp));

        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1] ^= 1;
        Files.write(file, bytes);
        String error = restore(1, "snapshot", file.toString(), "--dry-run", MEMBERS, TOKEN);
        assertTrue(error.contains("sha256"), error);
    }

    @Test
    void onceRepeatsAnInterruptedRestoreAndThenNeedsNoFile() throws IOException {
        Path file = temp.resolve("saved.db");
        restore(0, "backup", "--snapshot-file=" + file);
        Files.createDirectories(temp.resolve("data/restoring/member"));
        restore(0, "snapshot", file.toString(), "--once", MEMBERS, TOKEN);
        Files.delete(file);

        assertTrue(restore(0, "snapshot", file.toString(), "--once", MEMBERS, TOKEN)
                .contains("nothing is restored"));
        assertTrue(restore(1, "snapshot", file.toString(), "--once", MEMBERS, TOKEN + "er")
                .contains("has the data of cluster"));
    }

    @Test
    void theOptionsOfTheFileAreOnlyForItsEngine() throws IOException {
        Files.writeString(config, Files.readString(config) + "storage-option: misspelt=1\n");

        assertTrue(restore(1, "backup", MEMBERS, TOKEN).contains("misspelt"));
        restore(0, "backup", MEMBERS, TOKEN, "--storage-engine=rocksdb");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup", "snapshot"})
    void requiresTheMembersAndANewToken(String program) {
        for (String flags : List.of(MEMBERS, TOKEN, MEMBERS + " --initial-cluster-token=old")) {
            String error = restore(1, program, ("source " + flags).split(" "));
            assertTrue(error.contains("kvd init restore"), error);
        }
    }

    @Test
    void needsAUrlIfTheFileHasNone() throws IOException {
        Files.writeString(config, "name: m1\n");
        assertTrue(restore(1, "backup", MEMBERS, TOKEN).contains("that has backup-url"));
    }
}
