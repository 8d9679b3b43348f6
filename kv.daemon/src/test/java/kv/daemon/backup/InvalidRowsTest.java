package kv.daemon.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.api.spi.storage.Table;
import kv.daemon.ToolFixtures;
import kv.daemon.offline.OfflineProgram;
import kv.daemon.rehearsal.EditableSnapshot;
import kv.member.config.PluginConfig;
import kv.member.offline.takeover.EtcdTakeover;
import kv.store.bolt.EngineLoader;
import kv.store.file.DataDirectory;
import kv.store.file.DiskFiles;
import kv.store.file.StoreRefusal;
import kv.store.mvcc.StateSnapshot;
import kv.store.schema.AuthRows;
import kv.store.schema.LeaseRow;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;
import kv.store.wal.WalDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs the tools on data whose checksums are right, but which has invalid rows.
class InvalidRowsTest {

    private static final String REPAIR = "--repair-invalid-rows";
    private static final String ROW = "an invalid row (table key, revision 2.0, key \"key\")";

    @TempDir
    Path temp;
    private final EditableSnapshot rows = valid();
    private Path data;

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

    private static EditableSnapshot valid() {
        var valid = new EditableSnapshot().put(2, "key", "v").put(3, "other", "v");
        valid.setMeta(MetaRows.CONSISTENT_INDEX, 2);
        return valid;
    }

    /// Gives the value a wire type that does not exist.
    @BeforeEach
    void damageTheFirstKey() {
        byte[] row = rows.rows(Table.KEY).firstEntry().getValue();
        row[row.length - 3] = 0x2e;
        data = temp.resolve("data");
    }

    private static void expect(int exitCode, List<String> texts, Object... arguments) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        List<String> all = Stream.of(arguments).map(Object::toString).toList();
        List<String> rest = all.subList(1, all.size());
        int code = switch (all.getFirst()) {
            case "snapshot" -> new SnapshotProgram(new Plugins(), out, out).run(rest);
            case "backup" -> new BackupProgram(new Plugins(), out, out).run(rest);
            default -> new OfflineProgram(new Plugins(), out, out).run(all);
        };
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, code, output);
        texts.forEach(text -> assertTrue(output.contains(text), text + "\n" + output));
    }

    private StorageEngine openRestored() {
        return ToolFixtures.engine("rocksdb")
                .open(data.resolve("member/rocksdb"), StorageOptions.small());
    }

    @Test
    void aSnapshotIsRefusedBeforeAnythingIsWritten() throws IOException {
        Path file = rows.write(temp.resolve("s.db"));

        expect(1, List.of(ROW), "snapshot", "status", file);
        expect(1, List.of("rows: damaged: " + ROW), "verify", file);
        expect(1, List.of(ROW, REPAIR), "snapshot", "restore", file, "--data-dir", data);
        expect(1, List.of(ROW), "snapshot", "restore", file, "--data-dir", data, "--dry-run");
        assertFalse(Files.exists(data));
    }

    @Test
    void aRestoreRepairsOrLeavesOutEachRow() throws IOException {
        rows.rows(Table.KEY).put(RevisionKey.of(4, 0), new byte[] {0x0a, 9});
        rows.rows(Table.KEY).put(new byte[] {1}, new byte[0]);
        rows.rows(Table.LEASE).put(LeaseRow.key(7), new byte[] {8});
        rows.rows(Table.AUTH_USERS).put(AuthRows.key("ann"), new byte[] {0x0e});

        expect(0, List.of(ROW + ": its value is not a KeyValue; it is rewritten",
                        "4.0): its value is not a KeyValue; it is left out",
                        "not a lease; it is left out", "kept without a password"),
                "snapshot", "restore", rows.write(temp.resolve("s.db")), "--data-dir", data, REPAIR,
                "--bump-revision=10", "--mark-compacted");

        expect(0, List.of("storage engine: ok"), "verify", data);
        try (StorageEngine engine = openRestored()) {
            assertEquals(14, StateSnapshot.hashKv(engine, 0).revision());
            assertArrayEquals(valid().get(Table.KEY, RevisionKey.of(2, 0)),
                    engine.get(Table.KEY, RevisionKey.of(2, 0)));
            EngineLoader.amend(engine, new EngineLoader.Contents(Set.of(), List.of(
                    new EngineLoader.Row(Table.AUTH_ROLES, AuthRows.key("r"), new byte[] {0x0e})),
                    engine.lastCommit().consistentIndex()));
        }
        expect(1, List.of("rows: damaged: an invalid row (table authRoles, key \"r\")"),
                "verify", data);
    }

    @Test
    void aBackupIsRefusedUnlessItIsRepaired() throws IOException {
        var history = new HistoryFixture(Files.createDirectory(temp.resolve("backup")), "a", 0);
        history.writeSnapshot(2, rows);
        history.writeLog(3, 5);
        URI url = history.directory().toUri();

        expect(1, List.of(ROW, REPAIR), "backup", "restore", url, "--data-dir", data, "--dry-run");
        expect(1, List.of(ROW, REPAIR), "backup", "restore", url, "--data-dir", data);
        assertFalse(Files.exists(data.resolve("member")));
        expect(0, List.of(ROW, "it is rewritten", "revision 6", "--to-index 5 " + REPAIR),
                "backup", "restore", url, "--data-dir", data, REPAIR);
        expect(0, List.of(), "verify", data);

        // kvd recover has no such flag, so it must keep the row.
        try (BackupTarget target = HistoryFixture.PLUGINS.backupTarget(url, Optional.empty())) {
            BackupEnd.find(target, history.clusterId(),
                    new PrintStream(OutputStream.nullOutputStream())).checkPieces();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"KEY", "MEMBERS", "AUTH_USERS"})
    void aTakeoverIsRefusedAndChangesNothing(Table table) throws IOException {
        ToolFixtures.unpack("v3.7.1-full-kill9", data);
        Path database = data.resolve("member/snap/db");
        EditableSnapshot etcd = EditableSnapshot.read(database, Table.values());
        etcd.rows(table).firstEntry().getValue()[0] = 0x0e;
        etcd.write(database);
        Map<String, Integer> before = ToolFixtures.fileHashes(data.resolve("member"));

        try (DataDirectory directory = DataDirectory.open(DiskFiles.INSTANCE, data)) {
            StoreRefusal refusal = assertThrows(StoreRefusal.class, () -> EtcdTakeover.run(
                    DiskFiles.INSTANCE, directory,
                    WalDirectory.of(DiskFiles.INSTANCE, directory.walDirectory()),
                    ToolFixtures.engine("rocksdb"), () -> { }));
            assertTrue(refusal.finding().contains("an invalid row (table " + table.bucket() + ", ")
                    && refusal.nextStep().contains(REPAIR), refusal::getMessage);
        }
        assertEquals(before, ToolFixtures.fileHashes(data.resolve("member")));
    }
}
