package kv.store.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.spi.storage.Table;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.password.Bcrypt;
import kv.store.rows.TableRows;
import kv.store.wal.EncodedEntry;
import kv.store.wal.GoldenLog;
import kv.store.wal.OpenedWal;
import kv.store.wal.Wal;
import kv.store.wal.WalPosition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Applies log entries about users that etcd has written.
class EtcdUsersTest {

    @TempDir
    Path temp;

    private TableRows tables = TableRows.load(new HeapEngine(HeapState.EMPTY).snapshot());
    private AuthState state = AuthState.of(tables);
    private final AuthEdits edits = new AuthEdits(() -> state, (table, changes) -> {
        tables = tables.with(table, changes);
        state = state.after(table, tables);
    });

    @Test
    void createTheSameRowsAsInEtcd() throws IOException {
        replay("v3.7.1-full-clean");

        JsonObject buckets = GoldenLog.json("databases/v3.7.1-full-clean.json")
                .getAsJsonObject().getAsJsonObject("buckets");
        for (Table table : new Table[] {Table.AUTH, Table.AUTH_USERS, Table.AUTH_ROLES}) {
            Map<String, String> expected = new TreeMap<>();
            for (JsonElement row : buckets.getAsJsonObject(table.bucket())
                    .getAsJsonArray("entries")) {
                expected.put(row.getAsJsonObject().get("key").getAsString(),
                        row.getAsJsonObject().get("value_hex").getAsString());
            }
            Map<String, String> rows = new TreeMap<>();
            tables.rows(table).forEach((key, value) ->
                    rows.put(new String(key, UTF_8), HexFormat.of().formatHex(value)));
            assertEquals(expected, rows);
        }
    }

    /// Log entries of etcd 3.4 contain the password itself, and each member hashes it.
    @Test
    void ofOldVersionsContainPasswords() {
        edits.addUser(AuthUserAddRequest.newBuilder().setName("old").setPassword("pw").build());
        Account old = state.account("old").orElseThrow();
        assertTrue(Bcrypt.matches("pw".getBytes(UTF_8), old.passwordHash().toByteArray()));
        assertEquals(2, state.revision());
    }

    @Test
    void areDecodedOnceForAllReaders() {
        edits.addRole("a");
        assertSame(state.roleNames(), state.roleNames());
        assertSame(state.role("a").orElseThrow(), state.role("a").orElseThrow());
        edits.addRole("b");
        assertEquals(List.of("a", "b"), state.roleNames());
    }

    @SuppressWarnings("try")
    private void replay(String name) throws IOException {
        edits.storeFirstRevision();
        GoldenLog golden = GoldenLog.unpack(name, temp);
        OpenedWal opened = Wal.open(golden.directory(), WalPosition.START, 0);
        try (Wal wal = opened.wal()) {
            for (EncodedEntry entry : opened.contents().entries()) {
                if (entry.type() == 0) {
                    apply(InternalRaftRequest.parseFrom(entry.content()));
                }
            }
        }
    }

    private void apply(InternalRaftRequest command) {
        try {
            edit(command);
        } catch (KvException refusal) {
            assertTrue(refusal.code().isPresent());
        }
    }

    private void edit(InternalRaftRequest command) {
        if (command.hasAuthUserAdd()) {
            edits.addUser(command.getAuthUserAdd());
        } else if (command.hasAuthUserGrantRole()) {
            edits.grantRole(command.getAuthUserGrantRole().getUser(),
                    command.getAuthUserGrantRole().getRole());
        } else if (command.hasAuthUserRevokeRole()) {
            edits.revokeRole(command.getAuthUserRevokeRole().getName(),
                    command.getAuthUserRevokeRole().getRole());
        } else if (command.hasAuthUserChangePassword()) {
            edits.changePassword(command.getAuthUserChangePassword());
        } else if (command.hasAuthUserDelete()) {
            edits.deleteUser(command.getAuthUserDelete().getName());
        } else if (command.hasAuthRoleAdd()) {
            edits.addRole(command.getAuthRoleAdd().getName());
        } else if (command.hasAuthRoleDelete()) {
            edits.deleteRole(command.getAuthRoleDelete().getRole());
        } else if (command.hasAuthRoleGrantPermission()) {
            edits.grantPermission(command.getAuthRoleGrantPermission());
        } else if (command.hasAuthRoleRevokePermission()) {
            edits.revokePermission(command.getAuthRoleRevokePermission());
        } else if (command.hasAuthEnable()) {
            edits.enable();
        } else if (command.hasAuthDisable()) {
            edits.disable();
        }
    }
}
