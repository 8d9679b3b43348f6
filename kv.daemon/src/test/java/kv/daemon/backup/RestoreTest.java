package kv.daemon.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import kv.api.KvException;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.Table;
import kv.daemon.ToolFixtures;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.ConfChanges;
import kv.member.consensus.RecoveredLog;
import kv.member.offline.EngineReplay;
import kv.member.restore.PendingBump;
import kv.member.restore.RevisionBump;
import kv.raft.model.ConfChange;
import kv.raft.model.EntryKind;
import kv.server.flags.Flags;
import kv.store.bolt.BoltDamage;
import kv.store.engine.KvHash;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import kv.store.file.StoreRefusal;
import kv.store.mvcc.Headers;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.MvccStore;
import kv.store.mvcc.StateSnapshot;
import kv.store.schema.MemberRow;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalSnapshot;
import kv.store.wal.WalState;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreTest {

    private static final Path GOLDEN =
            Path.of(System.getProperty("kvd.root"), "tests", "golden", "disk");
    private static final StorageProvider ENGINE = ToolFixtures.engine("rocksdb");
    private static final ClusterBootstrap THREE = ClusterBootstrap.of("b", Flags.cluster(
            "a=http://127.0.0.1:1,b=http://127.0.0.1:2,c=http://127.0.0.1:3", "token",
            "http://127.0.0.1:2"));

    @TempDir
    Path temp;

    private Path unpack(String name) throws IOException {
        Path file = temp.resolve("snapshot.db");
        try (InputStream packed = Files.newInputStream(GOLDEN.resolve(name + ".db.gz"));
                InputStream in = new GZIPInputStream(packed)) {
            Files.write(file, in.readAllBytes());
        }
        return file;
    }

    private Path restore(Path file, long bump) {
        Path directory = temp.resolve("data");
        new Restore(DiskFiles.INSTANCE, ENGINE, new Restore.Plan(
                file, directory, Optional.empty(), THREE, false, bump)).run(bytes -> { });
        return directory;
    }

    private static StorageEngine open(Path directory) {
        return ENGINE.open(directory.resolve("member/rocksdb"), StorageOptions.small());
    }

    @TestFactory
    Stream<DynamicTest> hasTheSameHashAsInEtcd() {
        return Stream.of("v3.7.1-empty", "v3.7.1-tombstones", "v3.4.23-tombstones",
                "v3.7.1-one-key-1500-revisions").map(name ->
                        DynamicTest.dynamicTest(name, () -> hashes(name)));
    }

    private void hashes(String name) throws IOException {
        JsonObject listing = JsonParser.parseString(Files.readString(
                GOLDEN.resolve("snapshots/" + name + ".json"))).getAsJsonObject();
        Path own = Files.createDirectory(temp.resolve(name));
        Path directory = own.resolve("data");
        new Restore(DiskFiles.INSTANCE, ENGINE, new Restore.Plan(unpack("snapshots/" + name),
                directory, Optional.empty(), THREE, false, 0)).run(bytes -> { });
        assertTrue(EtcdGuard.isGuard(DiskFiles.INSTANCE, EtcdGuard.path(directory)));
        try (StorageEngine engine = open(directory); StateSnapshot state = snapshot(engine)) {
            int compared = 0;
            for (JsonElement each : listing.getAsJsonArray("restored").get(0).getAsJsonObject()
                    .getAsJsonArray("hashkv")) {
                compared += compare(each.getAsJsonObject(), state) ? 1 : 0;
            }
            assertTrue(compared > 0);
        }
    }

    private static boolean compare(JsonObject row, StateSnapshot state) {
        long revision = row.get("rev").getAsLong();
        if (!row.has("hash")) {
            assertThrows(KvException.class, () -> state.hashKv(revision), row::toString);
            return false;
        }
        KvHash hash = state.hashKv(revision);
        assertEquals(row.get("hash").getAsLong(), Integer.toUnsignedLong(hash.hash()),
                row::toString);
        assertEquals(row.get("compact_revision").getAsLong(), hash.compactRevision());
        assertEquals(row.get("header_revision").getAsLong(), state.position().revision());
        return true;
    }

    private static StateSnapshot snapshot(StorageEngine engine) {
        MvccStore store = MvccStore.open(engine, MvccOptions.defaults(), Headers.REVISION_ONLY);
        CompletableFuture<StateSnapshot> taken = new CompletableFuture<>();
        store.orderSnapshot(taken::complete);
        while (!taken.isDone()) {
            store.committer().doWork(() -> Long.MAX_VALUE);
        }
        return taken.join();
    }

    /// A member is started once with `--force-new-cluster`. Later starts without the flag must find
    /// the new membership in the log.
    @Test
    void aForcedMemberRemovesTheOthers() throws IOException {
        Path directory = restore(unpack("snapshots/v3.7.1-tombstones"), 0);
        WalDirectory log =
                WalDirectory.of(DiskFiles.INSTANCE, directory.resolve("member/wal"));
        try (StorageEngine engine = open(directory)) {
            RecoveredLog.open(log, engine, THREE).forced(THREE, _ -> Optional.empty())
                    .wal().close();
            RecoveredLog found = RecoveredLog.open(log, engine, THREE);
            found.wal().close();
            List<ConfChange> changes = found.found().entries().stream()
                    .map(entry -> ConfChanges.decode(EntryKind.CONF_CHANGE, entry.content())
                            .change()).toList();
            assertEquals(THREE.others().stream()
                    .map(other -> ConfChange.single(ConfChange.Kind.REMOVE, other.id())).toList(),
                    changes);
            assertEquals(5, found.found().state().commit());
            assertEquals(5, found.wal().lastIndex());
        }
    }

    @Test
    void containsTheMembersOfTheNewCluster() throws IOException {
        Path directory = restore(unpack("snapshots/v3.7.1-tombstones"), 0);
        try (StorageEngine engine = open(directory)) {
            RecoveredLog found = RecoveredLog.open(WalDirectory.of(DiskFiles.INSTANCE,
                    directory.resolve("member/wal")), engine, THREE);
            found.wal().close();
            assertEquals(THREE.self().id(), found.memberId());
            assertEquals(THREE.clusterId(), found.clusterId());
            assertEquals(3, found.applied().index());
            assertEquals(3, found.wal().lastIndex());
            assertEquals(3, found.confState().voters().size());
            for (MemberRow member : THREE.members()) {
                assertEquals(member, MemberRow.decode(
                        engine.get(Table.MEMBERS, MemberRow.key(member.id()))));
            }
            int[] members = new int[1];
            engine.scan(Table.MEMBERS, new byte[0], null, (key, value) -> ++members[0] > 0);
            assertEquals(3, members[0]);
        }
    }

    /// A member that joins later must get a snapshot, because no log entry contains the restored
    /// data.
    @Test
    void theLogStartsAfterTheRestoredState() throws IOException {
        Path directory = restore(unpack("snapshots/v3.7.1-tombstones"), 0);
        assertEquals(4, firstIndex(directory));
        try (Wal log = Wal.open(log(directory), new WalPosition(3, 1), 3).wal()) {
            log.append(List.of(EncodedEntry.empty(4, 2)), new WalState(2, 1, 3));
            log.sync();
        }
        assertEquals(4, firstIndex(directory));
    }

    /// Earlier versions of kvd wrote log entries for the new members and a snapshot record, as
    /// etcdutl does.
    @Test
    void theLogOfAnEarlierVersionStartsAfterTheRestoredState() throws IOException {
        Path directory = restore(unpack("snapshots/v3.7.1-tombstones"), 0);
        ByteString metadata;
        try (Wal log = Wal.open(log(directory), new WalPosition(3, 1), 3).wal()) {
            metadata = log.metadata();
        }
        for (String segment : DiskFiles.INSTANCE.list(log(directory).path())) {
            Files.delete(log(directory).path().resolve(segment));
        }
        List<EncodedEntry> founding = THREE.members().stream().map(member -> EncodedEntry.of(
                THREE.members().indexOf(member) + 1, 1, EntryKind.CONF_CHANGE.ordinal(),
                ConfChanges.founding(member))).toList();
        try (Wal log = Wal.create(log(directory), metadata, founding, WalState.NONE)) {
            log.append(List.of(), new WalState(1, THREE.members().getFirst().id(), 3));
            log.sync();
            log.saveSnapshot(new WalSnapshot(3, 1, ByteString.EMPTY));
        }
        assertEquals(4, firstIndex(directory));
    }

    private static long firstIndex(Path directory) {
        try (StorageEngine engine = open(directory)) {
            RecoveredLog found = RecoveredLog.open(log(directory), engine, THREE);
            found.wal().close();
            return found.tail(1 << 20).firstIndex();
        }
    }

    private static WalDirectory log(Path directory) {
        return WalDirectory.of(DiskFiles.INSTANCE, directory.resolve("member/wal"));
    }

    @Test
    void theLogIsRejectedWithoutTheEngine() throws IOException {
        WalDirectory log = WalDirectory.of(DiskFiles.INSTANCE,
                restore(unpack("snapshots/v3.7.1-tombstones"), 0).resolve("member/wal"));
        try (StorageEngine empty = ENGINE.open(
                Files.createDirectory(temp.resolve("empty")), StorageOptions.small())) {
            StoreRefusal refusal = assertThrows(StoreRefusal.class,
                    () -> RecoveredLog.open(log, empty, THREE));
            assertTrue(refusal.getMessage().contains("engine is empty"), refusal.getMessage());
        }
    }

    /// The second bump finds the row without a key that the first has written.
    @Test
    void theFirstLeadersBumpGivesTheRowsOfAnExplicitOne() throws IOException {
        Path file = unpack("snapshots/v3.7.1-tombstones");
        for (int round = 1; round <= 2; round++) {
            long nowMs = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli() + round;
            long target = RevisionBump.target(0, nowMs);
            KvHash expected = hashAfter(restore(file, target - Restore.revisionOf(file)), 0);
            DiskFiles.INSTANCE.deleteTree(temp.resolve("data"));

            Path directory = restore(file, Restore.PENDING_BUMP);
            assertEquals(expected, hashAfter(directory, nowMs));
            assertEquals(target, expected.compactRevision());
            try (StorageEngine engine = open(directory)) {
                SnapshotWriter.write(engine, file, System.err);
            }
            DiskFiles.INSTANCE.deleteTree(directory);
        }
    }

    /// Applies the log of a member that is forced to go on alone, and finishes its compaction.
    private static KvHash hashAfter(Path directory, long nowMs) {
        try (StorageEngine engine = open(directory)) {
            RecoveredLog found = RecoveredLog.open(log(directory), engine, THREE);
            MvccOptions options = MvccOptions.defaults();
            var bump = new PendingBump(found.applied(), found.confState(),
                    MvccStore.open(engine, options, Headers.REVISION_ONLY), () -> nowMs);
            RecoveredLog forced = found.forced(THREE, bump::commandAfter);
            forced.wal().close();
            var replay = new EngineReplay(engine, options);
            replay.apply(forced.found().entries(), Long.MAX_VALUE);
            replay.runPendingCompactions();
            engine.sync();
            return StateSnapshot.hashKv(engine, 0);
        }
    }

    /// The expected values were measured with etcdutl 3.7.1 and etcd 3.7.1 on the same file.
    @Test
    void raisesTheRevisionLikeEtcdutl() throws IOException {
        Path directory = restore(unpack("snapshots/v3.7.1-tombstones"), 1000);
        try (StorageEngine engine = open(directory); StateSnapshot state = snapshot(engine)) {
            assertEquals(1054, state.position().revision());
            assertEquals(1054, state.position().compactRevision());
            assertEquals(3_124_847_220L, Integer.toUnsignedLong(state.hashKv(0).hash()));
        }
    }

    @Test
    void warnsIfAuthenticationIsEnabledInTheSnapshot() throws IOException {
        Restore restore = new Restore(DiskFiles.INSTANCE, ENGINE, new Restore.Plan(
                unpack("databases/v3.7.1-full-clean"), temp.resolve("data"), Optional.empty(),
                THREE, true, 0));
        List<String> warnings = restore.run(bytes -> { });
        assertEquals(1, warnings.size());
        assertTrue(warnings.getFirst().startsWith("authentication is enabled in the snapshot"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"storage", "cluster"})
    void rejectsSnapshotsOfNewerVersions(String kind) throws IOException {
        Path file = unpack("snapshots/v3.7.1-empty");
        byte[] bytes = Files.readAllBytes(file);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        // Replaces the version everywhere in the file, because free pages still contain the old
        // row.
        String newer = text.replace(kind + "Version3.7.0", kind + "Version3.8.0");
        Files.write(file, newer.getBytes(StandardCharsets.ISO_8859_1));
        Restore restore = new Restore(DiskFiles.INSTANCE, ENGINE, new Restore.Plan(
                file, temp.resolve("data"), Optional.empty(), THREE, true, 0));
        String error =
                assertThrows(SnapshotFailure.class, () -> restore.run(loaded -> { })).getMessage();
        assertTrue(error.contains("the " + kind + " version 3.8, newer than kvd's 3.7"), error);
        assertTrue(error.contains("etcdctl downgrade enable 3.7"), error);
    }

    @Test
    void rejectsANonEmptyDirectory() throws IOException {
        Path file = unpack("snapshots/v3.7.1-empty");
        Path directory = restore(file, 0);
        assertEquals("data-dir \"" + directory + "\" not empty or could not be read",
                assertThrows(SnapshotFailure.class, () -> restore(file, 0)).getMessage());
        Path log = Files.createDirectories(temp.resolve("log/0.wal")).getParent();
        Restore intoLog = new Restore(DiskFiles.INSTANCE, ENGINE, new Restore.Plan(file,
                temp.resolve("other"), Optional.of(log), THREE, false, 0));
        assertEquals("wal-dir \"" + log + "\" exists",
                assertThrows(SnapshotFailure.class, () -> intoLog.run(bytes -> { })).getMessage());
    }

    @Test
    void canRestoreIntoTheRootOfANewVolume() throws IOException {
        Files.createDirectories(temp.resolve("data/lost+found"));
        assertEquals(4, firstIndex(restore(unpack("snapshots/v3.7.1-empty"), 0)));
        assertTrue(Files.exists(temp.resolve("data/lost+found")));
    }

    @Test
    void removesTheResultOfADamagedFile() throws IOException {
        Path file = unpack("snapshots/v3.7.1-keys5000");
        byte[] bytes = Files.readAllBytes(file);
        // Damages the page number of the root of the bucket `key`.
        bytes[93 * 4096] ^= 1;
        Files.write(file, bytes);
        SnapshotFailure wrong = assertThrows(SnapshotFailure.class, () -> restore(file, 0));
        assertTrue(wrong.getMessage().startsWith("expected sha256 ["), wrong::getMessage);

        Restore unhashed = new Restore(DiskFiles.INSTANCE, ENGINE, new Restore.Plan(
                file, temp.resolve("data"), Optional.empty(), THREE, true, 0));
        assertThrows(BoltDamage.class, () -> unhashed.run(loaded -> { }));
        assertFalse(Files.exists(temp.resolve("data")));
    }

    @Test
    void explainsTheGuardOfADirectory() throws IOException {
        Files.createDirectories(EtcdGuard.path(temp).getParent());
        EtcdGuard.write(DiskFiles.INSTANCE, temp);
        var refusal = assertThrows(StoreRefusal.class, () -> restore(EtcdGuard.path(temp), 0));
        assertTrue(refusal.nextStep().contains("kvd snapshot save"), refusal::getMessage);
    }

    @Test
    void anIncompleteRestoreIsNotStarted() throws IOException {
        Path directory = Files.createDirectory(temp.resolve("data"));
        Files.createDirectories(directory.resolve("restoring/member/rocksdb"));
        StoreRefusal refusal = assertThrows(StoreRefusal.class,
                () -> DataDirectory.open(DiskFiles.INSTANCE, directory));
        assertTrue(refusal.getMessage().contains("contains an interrupted restore"));
        assertEquals(List.of("restoring"), DiskFiles.INSTANCE.list(directory));
        assertThrows(SnapshotFailure.class,
                () -> restore(unpack("snapshots/v3.7.1-empty"), 0));
    }

    @Test
    void refusesAPathWithTwoReadings() throws IOException {
        Path file = unpack("snapshots/v3.7.1-empty");
        Path ambiguous = Files.createSymbolicLink(temp.resolve("current"),
                Files.createDirectories(temp.resolve("releases/1"))).resolve("../data");
        for (Restore.Plan plan : List.of(
                new Restore.Plan(file, ambiguous, Optional.empty(), THREE, false, 0),
                new Restore.Plan(
                        file, temp.resolve("data"), Optional.of(ambiguous), THREE, false, 0))) {
            var restore = new Restore(DiskFiles.INSTANCE, ENGINE, plan);
            assertThrows(StoreRefusal.class, () -> restore.run(bytes -> { }));
            assertFalse(Files.exists(temp.resolve("data")) || Files.exists(ambiguous));
        }
    }
}
