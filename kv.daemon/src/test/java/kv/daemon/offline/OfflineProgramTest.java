package kv.daemon.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageProvider;
import kv.daemon.ToolFixtures;
import kv.daemon.backup.Providers;
import kv.member.cluster.Membership;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;
import kv.member.offline.takeover.EtcdTakeover;
import kv.member.offline.takeover.ReturnToEtcd;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import kv.store.file.StoreRefusal;
import kv.store.schema.MemberRow;
import kv.store.wal.WalDirectory;
import kv.transport.peer.PeerVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands on a member that was taken over from etcd 3.4 and has not served clients
/// since.
class OfflineProgramTest {

    /// etcd's hash, revision and compact revision when it was killed. Its database ends at 94.
    private static final String HASH = "684120033, 97, 35";

    @TempDir
    Path temp;

    private Path kvd;

    @BeforeEach
    void takeOver() throws IOException {
        kvd = temp.resolve("kvd");
        ToolFixtures.unpack("v3.4.23-full-kill9", kvd);
        takeOver(kvd);
    }

    private static void takeOver(Path path) {
        try (DataDirectory directory = DataDirectory.open(DiskFiles.INSTANCE, path)) {
            EtcdTakeover.run(DiskFiles.INSTANCE, directory,
                    WalDirectory.of(DiskFiles.INSTANCE, directory.walDirectory()),
                    ToolFixtures.engine("rocksdb"), () -> { });
        }
    }

    private record Plugins() implements Providers {

        @Override
        public StorageProvider storage(String engine, PluginConfig plugins) {
            return ToolFixtures.engine(engine);
        }

        @Override
        public ClientProvider client() {
            throw new UnsupportedOperationException();
        }
    }

    private static String run(int exitCode, Object... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        List<String> words = List.of(arguments).stream().map(Object::toString).toList();
        assertEquals(exitCode, new OfflineProgram(new Plugins(), out, out).run(words),
                () -> output.toString(StandardCharsets.UTF_8));
        return output.toString(StandardCharsets.UTF_8).strip();
    }

    @Test
    void aDirectoryForEtcdHasTheSameDataAndCanBeTakenOverAgain() {
        Path etcd = temp.resolve("etcd");
        run(0, "migrate", "--data-dir", kvd, "--to-etcd", etcd, "--target-version", "3.6");

        assertEquals(HASH, run(0, "hashkv", kvd));
        try (DataDirectory old = DataDirectory.open(DiskFiles.INSTANCE, kvd)) {
            assertTrue(assertThrows(StoreRefusal.class,
                    () -> ReturnToEtcd.refuse(DiskFiles.INSTANCE, old)).getMessage()
                    .contains("was given back to etcd, which continues in " + etcd));
        }
        assertEquals(HASH, run(0, "hashkv", etcd));
        assertEquals(HASH, run(0, "hashkv", etcd.resolve("member/snap/db")));
        takeOver(etcd);
        assertEquals(HASH, run(0, "hashkv", etcd));
    }

    @Test
    void aDryRunChangesNothingAndKnowsTheExactSize() throws IOException {
        Map<String, Integer> before = ToolFixtures.fileHashes(temp);
        String plan = run(0, "migrate", "--data-dir", kvd, "--dry-run");
        assertTrue(run(1, "migrate", "--data-dir", kvd, "--dry-run", "--to-etcd", temp)
                .contains("is not empty"));
        assertEquals(before, ToolFixtures.fileHashes(temp));

        String done = run(0, "migrate", "--data-dir", kvd, "--in-place");

        for (String output : List.of(plan, done)) {
            assertTrue(output.contains("(" + Files.size(kvd.resolve("member/snap/db")) + " bytes)")
                    && output.contains("--quota-backend-bytes must be at least")
                    && output.contains("--auto-compaction-mode=periodic"), output);
        }
    }

    @Test
    void goesBackInPlaceAndIsTakenOverAgainTwice() {
        for (int round = 1; round <= 2; round++) {
            assertTrue(run(0, "migrate", "--data-dir", kvd, "--in-place")
                    .contains("etcd-original." + round));
            assertEquals(HASH, run(0, "hashkv", kvd.resolve("member/snap/db")));
            run(0, "migrate", "--data-dir", kvd, "--in-place");
            takeOver(kvd);
            assertEquals(HASH, run(0, "hashkv", kvd));
        }
    }

    /// Only root can give files away; for other users this shows that nothing is tried.
    @Test
    void goesBackInPlaceWithTheLogsDirectoryAndTheOwner() throws IOException {
        Path log = Files.move(kvd.resolve("member/wal"), temp.resolve("log"));
        int self = (int) Files.getAttribute(kvd, "unix:uid");
        int owner = self == 0 ? 65_534 : self;
        for (String name : ToolFixtures.fileHashes(temp).keySet()) {
            Files.setAttribute(temp.resolve(name), "unix:uid", owner);
        }

        run(0, "migrate", "--data-dir", kvd, "--wal-dir", log, "--in-place");

        for (String name : ToolFixtures.fileHashes(temp).keySet()) {
            assertEquals(owner, Files.getAttribute(temp.resolve(name), "unix:uid"), name);
        }
        assertEquals(List.of("snap"), DiskFiles.INSTANCE.list(kvd.resolve("member")));
        Files.move(log, kvd.resolve("member/wal"));
        takeOver(kvd);
        assertEquals(HASH, run(0, "hashkv", kvd));
    }

    @Test
    void aRefusedReturnInPlaceKeepsTheMember() throws IOException {
        Map<String, Integer> before = ToolFixtures.fileHashes(kvd);
        assertTrue(run(1, "migrate", "--data-dir", kvd).contains("either --in-place or"));
        assertTrue(run(1, "migrate", "--data-dir", kvd, "--in-place", "--wal-dir", temp)
                .contains("--wal-dir"));
        assertEquals(before, ToolFixtures.fileHashes(kvd));
    }

    @Test
    void namesTheNewPlaceOfALogOutsideOfTheDataDirectory() throws IOException {
        Path log = Files.move(kvd.resolve("member/wal"), temp.resolve("log"));
        Path etcd = temp.resolve("etcd");
        assertTrue(run(0, "migrate", "--data-dir", kvd, "--wal-dir", log, "--to-etcd", etcd)
                .endsWith("--wal-dir " + etcd.resolve("member/wal")));
    }

    @Test
    void writesToAnEmptyVolumeAndDeletesNothingBesideIt() throws IOException {
        Files.createDirectories(temp.resolve("etcd/lost+found"));
        Path other = Files.createDirectory(temp.resolve("etcd.part")).resolve("file");
        Files.createFile(other);
        run(0, "migrate", "--data-dir", kvd, "--to-etcd", temp.resolve("etcd"));
        assertTrue(Files.exists(other));
        assertEquals(HASH, run(0, "hashkv", temp.resolve("etcd")));
    }

    @Test
    void guardsTheOldDirectoryOfAnEarlierRelease() throws IOException {
        Files.delete(EtcdGuard.path(kvd));
        run(0, "migrate", "--data-dir", kvd, "--to-etcd", temp.resolve("etcd"));
        assertTrue(EtcdGuard.isGuard(DiskFiles.INSTANCE, EtcdGuard.path(kvd)));
    }

    @Test
    void doesNotSilentlyGiveAMemberBackTwice() {
        run(0, "migrate", "--data-dir", kvd, "--to-etcd", temp.resolve("first"));
        assertTrue(run(0, "migrate", "--data-dir", kvd, "--to-etcd", temp.resolve("second"))
                .contains("already given back to etcd in " + temp.resolve("first")));
        assertTrue(run(1, "migrate", "--data-dir", kvd, "--in-place").contains("was given back"));
    }

    @Test
    void refusesToWriteWhatEtcdCannotUse() throws IOException {
        Path etcd = temp.resolve("etcd");
        assertTrue(run(1, "migrate", "--data-dir", kvd, "--to-etcd", etcd,
                "--target-version", "3.3").contains("is not supported"));
        Files.createFile(Files.createDirectory(etcd).resolve("file"));
        assertTrue(run(1, "migrate", "--data-dir", kvd, "--to-etcd", etcd)
                .contains("is not empty"));
    }

    @Test
    void otherMembersLimitTheVersion() {
        Membership two = Membership.of(List.of(member(1), member(2)), List.of(), "3.5.0");
        PeerVersion cluster = new PeerVersion(3, 5);
        assertEquals(cluster, TargetVersion.ofCluster(cluster, two));
        assertEquals(cluster, TargetVersion.ofCluster(new PeerVersion(3, 6), two));
        assertThrows(RefusedStart.class,
                () -> TargetVersion.ofCluster(new PeerVersion(3, 4), two));
        assertThrows(RefusedStart.class,
                () -> TargetVersion.ofCluster(new PeerVersion(3, 7), two));
    }

    private static MemberRow member(long id) {
        return new MemberRow(id, List.of("http://h:" + id), false, "", List.of());
    }

    @Test
    void namesTheNextStepForOtherDirectories() throws IOException {
        assertTrue(run(1, "defrag", "--data-dir", temp.resolve("missing"))
                .contains("no such file or directory"));
        ToolFixtures.unpack("v3.7.1-full-kill9", temp.resolve("of-etcd"));
        assertTrue(run(1, "defrag", "--data-dir", temp.resolve("of-etcd"))
                .contains("use etcdutl"));
    }

    @Test
    void defragmentsAndKeepsTheData() {
        assertTrue(run(0, "defrag", "--data-dir", kvd).startsWith("Finished defragmenting"));
        assertEquals(HASH, run(0, "hashkv", kvd));
    }

    @Test
    void hashesUpToARevisionInTheFormatsOfEtcdutl() {
        assertEquals("Error: etcdserver: mvcc: required revision has been compacted",
                run(1, "hashkv", kvd, "--rev", "3"));
        assertEquals("{\"hash\":1904870310,\"hashRevision\":93,\"compactRevision\":35}",
                run(0, "hashkv", kvd, "--rev", "93", "-w", "json"));
    }

    @Test
    void noDirectoryForEtcdIsWrittenAtAPathWithTwoReadings() throws IOException {
        Path link = Files.createSymbolicLink(temp.resolve("current"),
                Files.createDirectories(temp.resolve("releases/1")));
        assertTrue(run(1, "migrate", "--data-dir", kvd, "--to-etcd", link.resolve("../etcd"))
                .contains("after a symbolic link"));
    }
}
