package kv.daemon.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.daemon.ToolFixtures;
import kv.daemon.damage.DirectoryOrigin.WrittenDirectory;
import kv.member.cluster.ConfStates;
import kv.member.cluster.MemberTables;
import kv.member.consensus.RecoveredLog;
import kv.server.Kvd;
import kv.server.StartException;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import kv.store.rows.EngineBatch;
import kv.store.rows.PendingBatch;
import kv.store.rows.TableRows;
import kv.store.schema.MemberRow;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalSnapshot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A start changes nothing before it has checked everything, and deletes only files of its own.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RefusedStartTest {

    private static final String ENGINE = "rocksdb";

    @TempDir
    Path temp;

    /// The file with the most data among those whose path contains `part`.
    static Path largest(Path directory, String part) throws IOException {
        return DataDirectories.files(directory).stream()
                .filter(file -> file.toString().contains(part)).map(directory::resolve)
                .max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
    }

    private static StartException refusedWithoutChange(Path directory, Kvd.Builder flags)
            throws IOException {
        Map<Path, String> before = DataDirectories.checksums(directory);
        StartException refusal = assertThrows(StartException.class, () -> flags.start().close());
        assertEquals(before, DataDirectories.checksums(directory));
        return refusal;
    }

    private static String nextStep(Path directory) throws IOException {
        return refusedWithoutChange(directory, LocalServer.flags(directory, ENGINE))
                .nextStep().orElseThrow();
    }

    private static CommitPoint lastCommit(Path engineDirectory) {
        try (StorageEngine engine = ToolFixtures.engine(ENGINE)
                .openReadOnly(engineDirectory, StorageOptions.small()).orElseThrow()) {
            return engine.lastCommit();
        }
    }

    /// Leaves the directory as an earlier release did after a wrong member list of etcd: with a
    /// voter that the log does not know, and without the guard.
    private static void storeUnknownVoter(Path path) throws IOException {
        var stranger = new MemberRow(9, List.of("http://127.0.0.1:9"), false, "", List.of());
        try (DataDirectory directory = DataDirectory.open(DiskFiles.INSTANCE, path);
                StorageEngine engine = ToolFixtures.engine(ENGINE)
                        .open(directory.engineDirectory(ENGINE), StorageOptions.small())) {
            RecoveredLog log = RecoveredLog.open(
                    WalDirectory.of(DiskFiles.INSTANCE, directory.walDirectory()), engine, null);
            WalPosition at = log.applied();
            log.wal().saveSnapshot(
                    new WalSnapshot(at.index(), at.term(), ConfStates.encode(log.confState())));
            log.wal().sync();
            log.wal().close();
            var batch = new PendingBatch(1);
            batch.begin(at.index(), at.term());
            MemberTables.rows(MemberTables.listedMembers(TableRows.load(engine)).with(stranger))
                    .forEach(row -> batch.change(row.table(), row.key(), row.value()));
            engine.commit(EngineBatch.of(batch, engine.lastCommit()));
            engine.sync();
        }
        Files.delete(EtcdGuard.path(path));
    }

    @Test
    void detectsVotersThatAnEarlierReleaseHasStoredWrongly() throws IOException {
        Path directory = temp.resolve("data");
        try (LocalServer server = new LocalServer(directory, ENGINE)) {
            server.put("k", new byte[1]);
        }
        storeUnknownVoter(directory);
        assertTrue(nextStep(directory).contains("--force-new-cluster"));

        try (var forced = new LocalServer(
                LocalServer.flags(directory, ENGINE).flag("force-new-cluster", true))) {
            forced.put("l", new byte[1]);
        }
        try (var again = new LocalServer(directory, ENGINE)) {
            assertEquals(2, again.keys().size());
        }
    }

    @Test
    void keepsTheTableFilesThatACutManifestNoLongerLists() throws IOException {
        Path directory = DirectoryOrigin.RESTORED.write(temp, ENGINE).directory();
        Path manifest = largest(directory, "MANIFEST");
        // The last record may only move a file to another level, and its loss does no harm.
        while (lastCommit(manifest.getParent()).consistentIndex() > 0) {
            DataDirectories.truncate(manifest, Files.size(manifest) - 20);
        }
        assertTrue(nextStep(directory).contains("kvd snapshot save FILE --data-dir DIR"));
    }

    @Test
    void doesNotRepairTheLogOfADamagedEngineWhichTheLogCanReplace() throws IOException {
        WrittenDirectory written = DirectoryOrigin.KILLED.write(temp, ENGINE);
        Path directory = written.directory();
        Path log = largest(directory, ".wal");
        DataDirectories.truncate(log, DataDirectories.usedBytes(log) - 20);
        Path table = largest(directory, ".sst");
        DataDirectories.flipBit(table, Files.size(table) / 2, 0);

        assertTrue(nextStep(directory).contains("move the engine's directory"));
        refusedWithoutChange(
                directory, LocalServer.flags(directory, ENGINE).flag("force-new-cluster", true));

        Files.move(table.getParent(), temp.resolve("aside"));
        try (LocalServer server = new LocalServer(directory, ENGINE)) {
            int untorn = written.keys().size() - 1;
            assertEquals(written.keys().subList(0, untorn), server.keys().subList(0, untorn));
        }
    }

    @Test
    void changesNothingIfThePortForMetricsIsInUse() throws IOException {
        Path directory = DirectoryOrigin.KILLED.write(temp, ENGINE).directory();
        try (ServerSocket used = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            refusedWithoutChange(directory, LocalServer.flags(directory, ENGINE)
                    .flag("listen-metrics-urls", "http://127.0.0.1:" + used.getLocalPort()));
        }
    }

    @Test
    void removesNoMemberIfAForcedStartIsRefused() throws IOException {
        Path directory = temp.resolve("data");
        new LocalServer(directory, ENGINE).close();
        storeUnknownVoter(directory);
        refusedWithoutChange(directory, LocalServer.flags(directory, ENGINE)
                .flag("force-new-cluster", true)
                .flag("auth-token", "jwt,sign-method=RS256,priv-key=" + temp.resolve("missing")));
        try (ServerSocket used = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            EtcdGuard.write(DiskFiles.INSTANCE, directory);
            refusedWithoutChange(directory, LocalServer.flags(directory, ENGINE)
                    .flag("force-new-cluster", true)
                    .flag("listen-metrics-urls", "http://127.0.0.1:" + used.getLocalPort()));
        }
    }

    @Test
    void doesNotTakeAYoungMemberWithoutItsLogForANewOne() throws IOException {
        Path killed = temp.resolve("killed");
        try (LocalServer server = new LocalServer(temp.resolve("data"), ENGINE)) {
            for (int commit = 0; commit < 2; commit++) { // the first one is then synced
                server.put("key", new byte[1]);
                LocalServer.<HashKVResponse>await(reply -> server.service(MaintenanceService.class)
                        .hashKv(ClientCall.unlimited(), HashKVRequest.getDefaultInstance(), reply));
            }
            DataDirectories.copyAsKilled(temp.resolve("data"), killed);
        }
        Files.delete(largest(killed, ".wal"));
        assertTrue(nextStep(killed).contains("--wal-dir"));
    }

    @Test
    void deletesOnlyItsOwnLeftovers() throws IOException {
        new LocalServer(temp, ENGINE).close();
        String snapshot = "member/snap/0000000000000009-0000000000000002.snap.db";
        List<String> own = List.of(snapshot, snapshot + ".tmp", "member/wal/1.tmp");
        List<String> foreign =
                List.of("member/snap/backup.db", snapshot + ".saved", "member/wal/notes.tmp");
        for (String name : own) {
            Files.createFile(temp.resolve(name));
        }
        for (String name : foreign) {
            Files.createFile(temp.resolve(name));
        }
        new LocalServer(temp, ENGINE).close();
        own.forEach(name -> assertFalse(Files.exists(temp.resolve(name)), name));
        foreign.forEach(name -> assertTrue(Files.exists(temp.resolve(name)), name));
    }
}
