package kv.member.offline.takeover;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.membershippb.ClusterVersionSetRequest;
import kv.api.pb.raftpb.Snapshot;
import kv.api.pb.snappb.snapshot;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.member.cluster.Cluster;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.version.ApplyRules;
import kv.member.config.ClusterConfig;
import kv.member.config.ClusterState;
import kv.member.config.Discovery;
import kv.member.consensus.RecoveredLog;
import kv.plugin.storage.heap.HeapProvider;
import kv.plugin.storage.rocksdb.RocksProvider;
import kv.raft.model.NodeIds;
import kv.store.bolt.BoltStream;
import kv.store.engine.KvHash;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import kv.store.file.FileAccess;
import kv.store.file.StoreRefusal;
import kv.store.mvcc.StateSnapshot;
import kv.store.rows.TableRows;
import kv.store.wal.EncodedEntry;
import kv.store.wal.OpenedWal;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.transport.peer.PeerVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdTakeoverTest {

    private static final StorageProvider ROCKSDB = new RocksProvider();
    private static final StorageProvider HEAP = DurableHeap.create();
    private static final List<URI> PEER = List.of(URI.create("http://127.0.0.1:1"));
    private static final ClusterBootstrap UNUSED = ClusterBootstrap.of("default",
            new ClusterConfig(new TreeMap<>(Map.of("default", PEER)), "token", ClusterState.NEW,
                    true, PEER, List.of(), new Discovery.Flags(), false, true));

    @TempDir
    Path temp;

    private static void takeOver(FileAccess files, Path path, StorageProvider engine) {
        try (DataDirectory directory = DataDirectory.open(CrashingFiles.never(), path)) {
            EtcdTakeover.run(
                    files, directory, WalDirectory.of(files, directory.walDirectory()), engine,
                    () -> { });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"v3.4.23-basic-kill9", "v3.4.23-full-kill9",
        "v3.4.23-joined-by-snapshot-clean", "v3.7.1-full-kill9", "v3.7.1-restored",
        "v3.4.23-restored"})
    void continuesAsTheSameMember(String name) throws IOException {
        GoldenMember golden = GoldenMember.unpack(name, temp.resolve("data"));
        final Map<String, Integer> before =
                GoldenMember.files(golden.directory().resolve("member"));

        takeOver(DiskFiles.INSTANCE, golden.directory(), ROCKSDB);

        assertEquals(before,
                GoldenMember.files(golden.directory().resolve("etcd-original/member")));
        try (DataDirectory directory =
                DataDirectory.open(DiskFiles.INSTANCE, golden.directory());
                StorageEngine engine = ROCKSDB.open(
                        directory.engineDirectory("rocksdb"), StorageOptions.small())) {
            RecoveredLog log = RecoveredLog.open(WalDirectory.of(
                    DiskFiles.INSTANCE, directory.walDirectory()), engine, UNUSED);
            log.wal().close();
            assertEquals(golden.id(), log.memberId());
            assertEquals(golden.clusterId(), log.clusterId());
            assertEquals(golden.lastIndex(), log.found().last().index());
            boolean replaysAll = log.applied().index() == 0;
            assertEquals(!replaysAll, log.confState().voters().contains(golden.id()));
            KvHash hash = StateSnapshot.hashKv(engine, 0);
            assertEquals(golden.hash(hash.revision()).orElseThrow(), hash);
            Cluster cluster = new Cluster(TableRows.load(engine), new LearnerLimit(1));
            assertEquals(ApplyRules.forClusterVersion(cluster.membership().version()),
                    cluster.rules());
            assertEquals(Math.max(1, log.applied().index()), cluster.standingRules().setAtIndex());
        }
    }

    /// The database of etcd 3.4 still lists a learner that was removed, so the members must come
    /// from the log.
    @Test
    void takesTheMembersOfOldVersionsFromTheLog() throws IOException {
        GoldenMember golden = GoldenMember.unpack("v3.4.23-full-kill9", temp.resolve("data"));
        Path member = golden.directory().resolve("member");
        EtcdMember read = new EtcdMemberReader(DiskFiles.INSTANCE, member.resolve("snap"),
                WalDirectory.of(DiskFiles.INSTANCE, member.resolve("wal"))).read(false);
        assertEquals(NodeIds.of(golden.id()), NodeIds.of(read.members().members()
                .stream().mapToLong(each -> each.id()).toArray()));
        assertEquals("3.4.0", read.members().version());
        assertEquals(1, read.members().removed().size());
    }

    /// The newest snapshot files are lost, and entries that follow the oldest one are missing in
    /// the log.
    @Test
    void refusesASnapshotFileThatTheLogDoesNotContinue() throws IOException {
        Path path = temp.resolve("data");
        GoldenMember.unpack("v3.4.23-joined-by-snapshot-clean", path);
        Path snap = path.resolve("member/snap");
        Path received = snap.resolve("0000000000000002-0000000000000029.snap");
        Snapshot state = Snapshot.parseFrom(snapshot.parseFrom(Files.readAllBytes(received))
                .getData()).toBuilder().clearMetadata().build();
        CRC32C crc = new CRC32C();
        crc.update(state.toByteArray());
        Files.write(snap.resolve("0000000000000000-0000000000000000.snap"), snapshot.newBuilder()
                .setCrc((int) crc.getValue()).setData(state.toByteString()).build().toByteArray());
        Files.delete(received);
        Files.delete(snap.resolve("0000000000000002-000000000000003e.snap"));

        StoreRefusal refusal = assertThrows(StoreRefusal.class,
                () -> takeOver(CrashingFiles.never(), path, HEAP));
        assertTrue(refusal.getMessage().contains("members of the cluster are unknown"));
    }

    /// After a crash at any operation, either all files of etcd are unchanged, or the guard keeps
    /// etcd from starting. The next start completes the takeover.
    ///
    /// @param mountPoint the part of the data directory that is a file system of its own
    @ParameterizedTest
    @ValueSource(strings = {"", "member"})
    void survivesACrashAtAnyMoment(String mountPoint) throws IOException {
        int crashes = 0;
        for (boolean crashed = true; crashed; crashes++) {
            Path path = temp.resolve("crash" + crashes);
            GoldenMember.unpack("v3.4.23-full-kill9", path);
            final Map<String, Integer> before = GoldenMember.files(path.resolve("member"));
            Path mounted = path.resolve(mountPoint);
            CrashingFiles files = new CrashingFiles(crashes + 1).mount(mounted, Long.MAX_VALUE);
            crashed = false;
            try {
                takeOver(files, path, HEAP);
            } catch (CrashingFiles.Crash expected) {
                crashed = true;
            }
            if (!guarded(path)) {
                assertFalse(Files.exists(path.resolve("member/storage-engine")));
                assertEquals(before, GoldenMember.files(path.resolve("member")));
            }

            takeOver(CrashingFiles.never().mount(mounted, Long.MAX_VALUE), path, HEAP);

            assertTrue(Files.exists(path.resolve("member/storage-engine")));
            assertTrue(guarded(path));
            assertEquals(before, GoldenMember.files(path.resolve("etcd-original/member")));
        }
        assertTrue(crashes > 10, "only " + crashes + " operations");
    }

    private static boolean guarded(Path path) throws IOException {
        return EtcdGuard.isGuard(DiskFiles.INSTANCE, EtcdGuard.path(path));
    }

    @Test
    void leavesNothingBehindIfTheStartIsRefusedAfterLoading() throws IOException {
        Path path = temp.resolve("data");
        GoldenMember.unpack("v3.7.1-full-kill9", path);
        Map<String, Integer> before = GoldenMember.tree(path);
        FileAccess files = CrashingFiles.never();
        try (DataDirectory directory = DataDirectory.open(files, path)) {
            EtcdTakeover.prepare(files, directory, WalDirectory.of(files, directory.walDirectory()),
                    HEAP, StorageOptions.small(), () -> { }).close();
        }
        assertEquals(before, GoldenMember.tree(path));
    }

    @Test
    void aMemberThatIsOpenedBeforeTheCommitReportsTheVersionOfEtcd() throws IOException {
        Path path = temp.resolve("data");
        GoldenMember.unpack("v3.4.23-full-kill9", path);
        FileAccess files = CrashingFiles.never();
        try (DataDirectory directory = DataDirectory.open(files, path);
                EtcdTakeover takeover = EtcdTakeover.prepare(files, directory,
                        WalDirectory.of(files, directory.walDirectory()), HEAP,
                        StorageOptions.small(), () -> { })) {
            var version = new KeptVersion(files, path, new PeerVersion(3, 7));
            takeover.commit();
            assertEquals(new PeerVersion(3, 4), version.get());
        }
    }

    /// Takes a directory over, and then replaces `member` as a restore with etcd's tools does.
    private Path restoredAfterTakeover(String name) throws IOException {
        Path path = temp.resolve(name);
        GoldenMember.unpack("v3.4.23-restored", path);
        takeOver(CrashingFiles.never(), path, HEAP);
        DiskFiles.INSTANCE.deleteTree(path.resolve("member"));
        GoldenMember.unpack("v3.7.1-restored", path);
        return path;
    }

    @Test
    void keepsTheFilesOfAnEarlierTakeoverThroughAnyCrash() throws IOException {
        boolean crashed = true;
        for (int operations = 1; crashed; operations++) {
            Path path = restoredAfterTakeover("crash" + operations);
            Map<String, Integer> earlier = GoldenMember.files(path.resolve("etcd-original/member"));
            Map<String, Integer> restored = GoldenMember.files(path.resolve("member"));
            try {
                takeOver(new CrashingFiles(operations), path, HEAP);
                crashed = false;
            } catch (CrashingFiles.Crash expected) {
                takeOver(CrashingFiles.never(), path, HEAP);
            }
            assertEquals(earlier, GoldenMember.files(path.resolve("etcd-original.1/member")));
            assertEquals(restored, GoldenMember.files(path.resolve("etcd-original/member")));
        }
    }

    @Test
    void aRefusedStartLeavesTheFilesOfAnEarlierTakeoverInPlace() throws IOException {
        Path path = restoredAfterTakeover("data");
        Map<String, Integer> before = GoldenMember.tree(path);
        StoreRefusal refusal = assertThrows(StoreRefusal.class,
                () -> takeOver(CrashingFiles.never().mount(path, 0), path, HEAP));
        assertTrue(refusal.getMessage().contains("too little free space"), refusal::getMessage);
        assertEquals(before, GoldenMember.tree(path));
    }

    @Test
    void keepsFilesOfTheOperatorInThePlaceOfEtcdsFiles() throws IOException {
        Path path = temp.resolve("data");
        GoldenMember.unpack("v3.7.1-full-kill9", path);
        Files.createFile(Files.createDirectory(path.resolve("etcd-original")).resolve("copy.tar"));
        Map<String, Integer> before = GoldenMember.tree(path);
        assertThrows(StoreRefusal.class, () -> takeOver(CrashingFiles.never(), path, HEAP));
        assertEquals(before, GoldenMember.tree(path));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "member"})
    void refusesTooLittleSpaceWithoutAChange(String mountPoint) throws IOException {
        Path path = temp.resolve("data");
        GoldenMember.unpack("v3.7.1-full-kill9", path);
        Map<String, Integer> before = GoldenMember.tree(path);
        Path mounted = path.resolve(mountPoint);
        long forTheLog = WalDirectory.SEGMENT_BYTES;

        StoreRefusal refusal = assertThrows(StoreRefusal.class,
                () -> takeOver(CrashingFiles.never().mount(mounted, forTheLog), path, HEAP));

        assertTrue(refusal.getMessage().contains("64,000,000 are free"), refusal::getMessage);
        assertEquals(before, GoldenMember.tree(path));
        long enough = forTheLog + Files.size(EtcdGuard.path(path));
        takeOver(CrashingFiles.never().mount(mounted, enough), path, HEAP);
        assertTrue(guarded(path));
    }

    @Test
    void keepsTheFilesBehindALinkInThePlaceOfTheEngine() throws IOException {
        Path path = temp.resolve("data");
        GoldenMember.unpack("v3.7.1-full-kill9", path);
        Path foreign = Files.createFile(Files.createDirectory(temp.resolve("disk")).resolve("own"));
        Files.createSymbolicLink(path.resolve("member").resolve(HEAP.name()), foreign.getParent());
        takeOver(DiskFiles.INSTANCE, path, HEAP);
        assertTrue(Files.exists(foreign));
    }

    @ParameterizedTest
    @ValueSource(strings = {"storage", "cluster"})
    void refusesADatabaseWithANewerVersion(String kind) throws IOException {
        Path path = temp.resolve("data");
        GoldenMember.unpack("v3.7.1-full-kill9", path);
        Path database = EtcdGuard.path(path);
        Files.writeString(database, Files.readString(database, StandardCharsets.ISO_8859_1).replace(
                kind + "Version3.7.0", kind + "Version3.8.0"), StandardCharsets.ISO_8859_1);

        assertTooNew(path, kind);
    }

    @Test
    void refusesALogThatRaisesTheClusterVersionTooFar() throws IOException {
        Path path = temp.resolve("data");
        GoldenMember golden = GoldenMember.unpack("v3.7.1-full-kill9", path);
        byte[] raise = InternalRaftRequest.newBuilder().setClusterVersionSet(
                ClusterVersionSetRequest.newBuilder().setVer("3.8.0")).build().toByteArray();
        OpenedWal opened = Wal.open(WalDirectory.of(
                CrashingFiles.never(), path.resolve("member/wal")), WalPosition.START, 0);
        try (Wal wal = opened.wal()) {
            wal.append(List.of(EncodedEntry.of(
                    golden.lastIndex() + 1, opened.contents().last().term(), 0, raise)), null);
            wal.sync();
        }

        assertTooNew(path, "cluster");
    }

    private void assertTooNew(Path path, String kind) throws IOException {
        Map<String, Integer> before = GoldenMember.tree(path);
        String error = assertThrows(StoreRefusal.class,
                () -> takeOver(CrashingFiles.never(), path, HEAP)).getMessage();
        assertTrue(error.contains(kind + " version 3.8, newer than kvd's 3.7")
                && error.contains("etcdctl downgrade enable 3.7"), error);
        assertEquals(before, GoldenMember.tree(path));
    }

    @Test
    void refusesV2KeysThatAreNewerThanTheDatabase() throws IOException {
        Path path = temp.resolve("data");
        GoldenMember golden = GoldenMember.unpack("v3.4.23-basic-kill9", path);
        WalDirectory log = WalDirectory.of(CrashingFiles.never(), path.resolve("member/wal"));
        // The fields id, method and path of a request of the v2 API.
        byte[] put = "\b\1\22\3PUT\32\6/1/old".getBytes(StandardCharsets.US_ASCII);
        OpenedWal opened = Wal.open(log, WalPosition.START, 0);
        try (Wal wal = opened.wal()) {
            wal.append(List.of(EncodedEntry.of(
                    golden.lastIndex() + 1, opened.contents().last().term(), 0, put)), null);
            wal.sync();
        }
        Map<String, Integer> before = GoldenMember.tree(path);

        StoreRefusal refusal = assertThrows(StoreRefusal.class,
                () -> takeOver(CrashingFiles.never(), path, HEAP));

        assertTrue(refusal.getMessage().contains("keys of etcd's v2 API"), refusal::getMessage);
        assertEquals(before, GoldenMember.tree(path));
    }

    @Test
    void guardsANewDirectoryAndOneOfARelease() throws IOException {
        Path path = temp.resolve("data");
        takeOver(CrashingFiles.never(), path, HEAP);
        assertTrue(guarded(path));
        Files.delete(EtcdGuard.path(path));
        takeOver(CrashingFiles.never(), path, HEAP);
        assertTrue(guarded(path));
    }

    /// etcd 3.4's `etcdctl defrag --data-dir` leaves such a file in a directory without the guard.
    @Test
    void replacesADatabaseWithoutRowsButKeepsOneWithRows() throws IOException {
        Path path = temp.resolve("data");
        GoldenMember.unpack("v3.7.1-full-kill9", path);
        takeOver(CrashingFiles.never(), path, HEAP);
        try (StorageEngine empty = HEAP.open(temp, StorageOptions.small())) {
            byte[] file = new byte[1 << 20];
            int length = BoltStream.of(empty, () -> false).orElseThrow().read(file, 0, file.length);
            Files.write(EtcdGuard.path(path), Arrays.copyOf(file, length));
        }
        takeOver(CrashingFiles.never(), path, HEAP);
        assertTrue(guarded(path));

        byte[] database = Files.readAllBytes(path.resolve("etcd-original/member/snap/db"));
        Files.write(EtcdGuard.path(path), database);
        assertTrue(assertThrows(StoreRefusal.class,
                () -> takeOver(CrashingFiles.never(), path, HEAP))
                .getMessage().contains("etcd was started"));
        assertArrayEquals(database, Files.readAllBytes(EtcdGuard.path(path)));
    }

    /// Releases without the guard recorded the engine first, and then moved etcd's database.
    @Test
    void completesATakeoverThatAReleaseHasBegun() throws IOException {
        Path path = temp.resolve("data");
        GoldenMember.unpack("v3.4.23-full-kill9", path);
        takeOver(CrashingFiles.never(), path, HEAP);
        Map<String, Integer> complete = GoldenMember.tree(path);
        Files.move(path.resolve("etcd-original/member/snap/db"), EtcdGuard.path(path),
                StandardCopyOption.REPLACE_EXISTING);
        takeOver(CrashingFiles.never(), path, HEAP);
        assertEquals(complete, GoldenMember.tree(path));
    }

    @Test
    void refusesDamagedFilesByNameAndKeepsThem() throws IOException {
        SplittableRandom random = new SplittableRandom(3);
        for (int round = 0; round < 40; round++) {
            Path path = temp.resolve("damaged" + round);
            GoldenMember.unpack(round % 2 == 0 ? "v3.4.23-full-kill9" : "v3.7.1-full-kill9", path);
            Path file = anyFile(path.resolve("member"), random);
            byte[] content = Files.readAllBytes(file);
            damage(content, random);
            Files.write(file, random.nextInt(4) > 0 ? content
                    : Arrays.copyOf(content, random.nextInt(content.length)));
            final Map<String, Integer> before = GoldenMember.files(path.resolve("member"));
            try {
                takeOver(CrashingFiles.never(), path, HEAP);
            } catch (StoreRefusal refusal) {
                assertTrue(refusal.getMessage().startsWith(path.toString()), refusal::getMessage);
                assertEquals(before, GoldenMember.files(path.resolve("member")));
                assertFalse(Files.exists(path.resolve("member/durable")));
            }
        }
    }

    private static Path anyFile(Path member, SplittableRandom random) throws IOException {
        List<String> names = List.copyOf(GoldenMember.files(member).keySet());
        return member.resolve(names.get(random.nextInt(names.size())));
    }

    private static void damage(byte[] content, SplittableRandom random) {
        for (int flips = 1 + random.nextInt(8); flips > 0; flips--) {
            int at = random.nextInt(content.length);
            while (content[at] == 0) { // most of it is unused
                at = random.nextInt(content.length);
            }
            content[at] = (byte) random.nextInt(256);
        }
    }

    @Test
    void refusesAnEngineWithoutFiles() throws IOException {
        Path path = temp.resolve("data");
        GoldenMember.unpack("v3.7.1-full-kill9", path);
        StoreRefusal refusal = assertThrows(StoreRefusal.class,
                () -> takeOver(DiskFiles.INSTANCE, path, new HeapProvider()));
        assertTrue(refusal.nextStep().contains("--storage-engine"));
    }
}
