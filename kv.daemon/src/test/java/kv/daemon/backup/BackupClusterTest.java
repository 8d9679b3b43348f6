package kv.daemon.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.TextFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.Metadata;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.WriterNotes;
import kv.member.offline.StoppedMemberState;
import kv.store.file.DiskFiles;
import kv.store.wal.SalvagedLog;
import kv.store.wal.WalDirectory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cluster that separate runs of `kvd backup restore` found, and who has access to it.
class BackupClusterTest {

    private static final String MEMBERS = "--initial-cluster=default=http://localhost:2380"
            + ",other=http://localhost:2381";

    @TempDir
    Path temp;

    private HistoryFixture history;
    private String printed = "";
    private int directories;

    @BeforeEach
    void write() throws IOException {
        history = new HistoryFixture(Files.createDirectory(temp.resolve("backup")), "a", 0);
        history.writeSnapshot(5);
        history.writeLog(6, 10);
    }

    /// @return the id of the restored cluster
    private long restore(String... flags) {
        return restoredIds(flags).getClusterID();
    }

    private Metadata restoredIds(String... flags) {
        return StoppedMemberState.ids(SalvagedLog.read(WalDirectory.of(DiskFiles.INSTANCE,
                run(0, flags).resolve("member/wal")))).orElseThrow();
    }

    /// @return the data directory
    private Path run(int exitCode, String... flags) {
        Path data = temp.resolve("data" + directories++);
        List<String> words = new ArrayList<>(List.of("restore", "--storage-engine=mapdb",
                history.directory().toUri().toString(), "--data-dir=" + data));
        words.addAll(List.of(flags));
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int code = new BackupProgram(new BackupProgramTest.Engines(), out, out).run(words);
        printed = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, code, printed);
        return data;
    }

    @Test
    void theChosenTokenShutsOutTheOldClusterAndIsTheSameForAllMembers() {
        long chosen = restore(MEMBERS, "--to-revision=9");
        String advice = printed.replaceFirst("(?s).*must restore with ([^\n]*).*", "$1");
        assertFalse(advice.contains("--bump-revision"), advice);

        assertEquals(chosen, restore((MEMBERS + " " + advice).split(" ")));
        assertEquals(chosen, restore(MEMBERS, "--to-revision=9"));
        assertNotEquals(chosen, restore(MEMBERS, "--to-revision=8"));
        assertNotEquals(chosen,
                restore(MEMBERS, "--to-revision=9", "--initial-cluster-token=etcd-cluster"));
    }

    @Test
    void eachRestoreOfASingleMemberGetsOtherIds() {
        assertNotEquals(restore(), restore());
    }

    @Test
    void membersThatFindDifferentEndsFormNoCluster() throws IOException {
        String[] flags = {MEMBERS, "--each-member", "--initial-cluster-token=new"};
        long first = restore(flags);
        assertFalse(printed.contains("other members"), printed);
        assertTrue(printed.contains("raises its revision"), printed);
        assertEquals(first, restore(flags));

        history.writeLog(11, 11);
        assertNotEquals(first, restore(flags));
    }

    @Test
    void theSameCommandServesALateMemberButNoLaterDisaster() throws IOException {
        String[] first = {MEMBERS, "--each-member", "--initial-cluster-token=new"};
        Metadata ids = restoredIds(first);
        var lineage = new HistoryLineage(HistoryLineage.Kind.RESTORED, "a", 10, 60_000);
        var later = new HistoryFixture(history.directory(), "b", 60_000,
                new WriterNotes(lineage, Optional.empty(), 0, 0), ids.getClusterID(),
                ids.getNodeID());
        later.writeSnapshot(20);
        later.writeLog(21, 25);

        assertEquals(ids.getClusterID(), restore(MEMBERS, first[1], first[2], "--name=other",
                "--initial-advertise-peer-urls=http://localhost:2381"));
        assertTrue(printed.contains("have already written history b"), printed);

        run(1, MEMBERS, first[1], first[2], "--dry-run");
        assertFalse(Files.exists(run(1, first).resolve("member")));
        assertTrue(printed.contains("has restored a cluster before"), printed);
        run(0, MEMBERS, first[1], "--initial-cluster-token=newer");
        assertTrue(printed.contains("restored index 25"), printed);
    }

    @Test
    void accessThatWasWithdrawnLaterNeedsAFlag() throws IOException {
        history.writeAfter(10, commands(
                "auth_user_add { name: 'root' hashedPassword: 'YQ==' }",
                "auth_user_grant_role { user: 'root' role: 'root' }",
                "auth_user_add { name: 'ann' hashedPassword: 'YQ==' }",
                "auth_user_add { name: 'bob' hashedPassword: 'YQ==' }",
                "auth_role_add { name: 'app' }",
                "auth_user_grant_role { user: 'bob' role: 'app' }",
                "auth_role_grant_permission { name: 'app' perm { permType: READWRITE key: 'a' } }",
                "auth_role_grant_permission { name: 'app' perm { permType: READ key: 'b' } }",
                "auth_enable { }", // index 19
                "auth_user_delete { name: 'ann' }",
                "auth_user_change_password { name: 'bob' hashedPassword: 'Yg==' }",
                "auth_user_revoke_role { name: 'bob' role: 'app' }",
                "auth_role_grant_permission { name: 'app' perm { permType: READ key: 'a' } }",
                "auth_role_grant_permission { name: 'app' perm { permType: READWRITE key: 'b' } }",
                "auth_user_add { name: 'eve' hashedPassword: 'YQ==' }"));
        for (String mode : List.of("--dry-run", "--name=default")) {
            assertFalse(Files.exists(run(1, mode, "--to-index=19").resolve("member")));
            assertEquals(List.of("user \"ann\" was deleted",
                    "the password of user \"bob\" was changed",
                    "user \"bob\" lost the role \"app\"",
                    "role \"app\" lost the permission READWRITE for \"a\""),
                    printed.lines().filter(line -> line.startsWith("  ")).map(String::strip)
                            .toList());
            run(1, mode, "--to-revision=9");
            assertTrue(printed.contains("authentication was enabled"), printed);
            run(0, mode, "--to-index=23");
        }
        run(0, "--to-index=19", "--allow-old-access");
        assertTrue(printed.contains("\"ann\" was deleted"), printed);
        assertTrue(printed.contains("--to-index 19 --allow-old-access"), printed);
    }

    private static List<InternalRaftRequest.Builder> commands(String... texts) throws IOException {
        List<InternalRaftRequest.Builder> commands = new ArrayList<>();
        for (String text : texts) {
            commands.add(TextFormat.parse("header { username: 'root' auth_revision: 99 } " + text,
                    InternalRaftRequest.class).toBuilder());
        }
        return commands;
    }
}
