package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import kv.harness.ExternalCommand;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import kv.integration.program.PageCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of docs/recovery.md on one member, to which one mishap after the other
/// happens, and then changes its engine. [BackupPageIT] runs those that need a continuous backup,
/// and `IncidentsIT` has the incidents of a running cluster.
@Tag("slow")
class RecoveryPageIT {

    private static final String LOG = "Damaged log";
    private static final String ENGINE = "Damaged engine";
    private static final String SURVIVOR = "Recover from a survivor";
    private static final String QUORUM = "Force a new cluster";
    private static final String REPLACE = "Replace a member";
    private static final String RESTORE = "Restore from a snapshot";
    private static final String CHANGE = "Change the engine";

    @TempDir
    Path temp;

    private PageCommands page;
    private ExternalCommand etcdctl;
    private Path directory;
    private RunningProcess server;
    /// The output of `member list` in the original cluster, whose member id derives from its token.
    private String originalMemberList;

    @Test
    void everyCommandDoesWhatThePageSays() throws IOException {
        directory = temp.resolve("m1");
        try (ProcessCluster cluster = new ProcessCluster(temp);
                PageCommands commands = new PageCommands("docs/recovery.md", temp)) {
            commands.with("docs/reference/storage.md", CHANGE)
                    .with("docs/reference/recovery.md", LOG, ENGINE)
                    .without("After a compaction", "Restore from the backup")
                    .without("A member is down or hangs", "Lost quorum", "No space",
                            "A client floods", "Keys were deleted", "Members differ");
            ProcessMember member = cluster.add(ServerProgram.KVD);
            page = commands.set("DIR", directory).set("ETCDCTL_ENDPOINTS", member.clientUrl())
                    .set("FLAGS", "--name m1 --data-dir " + directory + " --listen-client-urls "
                            + member.clientUrl() + " --advertise-client-urls " + member.clientUrl()
                            + " --listen-peer-urls " + member.peerUrl()
                            + " --initial-advertise-peer-urls " + member.peerUrl())
                    .replace("http://10.0.0.1:2380", member.peerUrl())
                    .replace("http://10.0.0.2:2380", "http://127.0.0.1:0");
            etcdctl = member.etcdctl();
            member.start();
            put("first");
            originalMemberList = etcdctl.succeed("member", "list");
            member.stop();
            member.start();
            put("second");
            put("third");
            member.kill();

            recoverFromDamagedLog();
            recoverFromDamagedEngine();
            recoverFromLostQuorum();
            restore(member.clientUrl());
            page.requireAllRun();
        }
    }

    private void recoverFromDamagedLog() throws IOException {
        page.run("A member does not start");
        Path log = directory.resolve("member/wal/0000000000000000-0000000000000000.wal");
        replace(log, "second", "SECOND");
        page.run(LOG, 1);
        page.run(LOG);
        ProcessMember.etcd(temp.resolve("etcd")).restore(temp.resolve("rescued.db")).close();
        replace(log, "SECOND", "second");
    }

    private void recoverFromDamagedEngine() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("member/rocksdb"))) {
            for (Path table : files.filter(file -> file.toString().endsWith(".sst")).toList()) {
                Files.writeString(table, "damage", StandardOpenOption.WRITE);
            }
        }
        page.run(ENGINE);
        page.run(ENGINE);
        start(ENGINE);
        assertKeys("first", "second", "third");
    }

    private void recoverFromLostQuorum() throws IOException {
        put("fourth");
        // Each member has another URL, because a member id is derived from the URL and the current
        // time in seconds.
        etcdctl.succeed("member", "add", "lost", "--peer-urls", "http://127.0.0.2:0");
        page.run(SURVIVOR);
        server.kill();
        for (int i = 0; i < 3; i++) {
            page.run(SURVIVOR);
        }
        start(SURVIVOR);
        assertKeys("first", "fourth", "second", "third");
        assertTrue(etcdctl.run("watch", "first", "--rev", "100").output().contains("compacted"));

        etcdctl.succeed("member", "add", "lost", "--peer-urls", "http://127.0.0.2:0");
        server.kill();
        start(QUORUM);
        assertTrue(server.log().contains("restart all clients that watch"), server.log());
        assertKeys("first", "fourth", "second", "third");

        String added = etcdctl.succeed("member", "add", "m2", "--learner",
                "--peer-urls", "http://127.0.0.3:0");
        page.replace("91bc3c398fb3c146", added.split("\\s+")[1]).run(REPLACE);
        page.run(REPLACE);
    }

    private void restore(URI endpoint) throws IOException {
        etcdctl.succeed("user", "add", "root:secret");
        etcdctl.succeed("auth", "enable");
        LinkedImage.BUILT.kvd().succeed("snapshot", "save", temp.resolve("backup.db"),
                "--endpoints", endpoint, "--user", "root:secret");
        server.stop();
        page.run("Disk full");
        abandonRestore();
        Path original = Files.createDirectory(directory.resolve("etcd-original"));
        for (int i = 0; i < 4; i++) {
            page.run(RESTORE);
        }
        start(RESTORE);
        assertTrue(Files.notExists(original));
        assertNotEquals(originalMemberList,
                etcdctl.succeed("--user", "root:secret", "member", "list"));
        etcdctl.succeed("--user", "root:secret", "auth", "disable");
        put("fifth");
        server.stop();
        for (int i = 0; i < 3; i++) {
            page.run(CHANGE);
        }
        start(CHANGE);
        assertKeys("fifth", "first", "fourth", "second", "third");
    }

    private void abandonRestore() throws IOException {
        String before = LinkedImage.BUILT.kvd().succeed("inspect", directory);
        for (int i = 0; i < 4; i++) {
            page.run(RESTORE);
        }
        page.run("Go back");
        assertEquals(before, LinkedImage.BUILT.kvd().succeed("inspect", directory));
        page.with("docs/recovery.md", RESTORE);
    }

    private void start(String heading) throws IOException {
        server = page.start(heading).awaitReady();
    }

    private static void replace(Path log, String text, String other) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            byte[] start = new byte[64 << 10];
            file.readFully(start);
            file.seek(new String(start, StandardCharsets.ISO_8859_1).indexOf(text));
            file.writeBytes(other);
        }
    }

    private void put(String key) throws IOException {
        etcdctl.succeed("put", key, "value");
    }

    private void assertKeys(String... keys) throws IOException {
        assertEquals(List.of(keys),
                List.of(etcdctl.succeed("get", "", "--from-key", "--keys-only").split("\\s+")));
    }
}
