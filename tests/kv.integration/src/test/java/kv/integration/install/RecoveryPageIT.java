package kv.integration.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import kv.integration.program.Await;
import kv.integration.program.ClusterMember;
import kv.integration.program.Etcdctl;
import kv.integration.program.PageCommands;
import kv.integration.program.RealEtcd;
import kv.integration.program.RunningServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs all commands of docs/recovery.md on one member, to which one mishap after the other
/// happens.
class RecoveryPageIT {

    private static final String LOG = "Damaged log";
    private static final String ENGINE = "Damaged engine";
    private static final String QUORUM = "Lost quorum";
    private static final String REPLACE = "Replace a member";
    private static final String RESTORE = "Restore from a backup";
    private static final String CHANGE = "Change the engine";

    @TempDir
    Path temp;

    private PageCommands page;
    private Etcdctl etcdctl;
    private Path directory;
    private Process server;
    /// The list of the first cluster, with the id that its token gives.
    private String members;

    @Test
    void everyCommandDoesWhatThePageSays() throws IOException {
        directory = temp.resolve("m1");
        try (ClusterMember member = ClusterMember.kvd("m1", temp);
                PageCommands commands = new PageCommands("docs/recovery.md", temp)) {
            page = commands.set("DIR", directory).set("ETCDCTL_ENDPOINTS", member.client())
                    .set("FLAGS", "--name m1 --data-dir " + directory + " --listen-client-urls "
                            + member.client() + " --advertise-client-urls " + member.client()
                            + " --listen-peer-urls " + member.peer()
                            + " --initial-advertise-peer-urls " + member.peer())
                    .replace("http://10.0.0.1:2380", member.peer())
                    .replace("http://10.0.0.2:2380", "http://127.0.0.1:0");
            etcdctl = new Etcdctl(member.client());
            member.start("--initial-cluster", ClusterMember.initialCluster(List.of(member)));
            member.awaitLeader();
            put("first");
            members = ask("member", "list");
            member.stop();
            member.start();
            member.awaitLeader();
            put("second");
            put("third");
            member.kill();

            damagedLog();
            damagedEngine();
            lostQuorum();
            restore();
            page.requireAllRun();
        }
    }

    private void damagedLog() throws IOException {
        page.run("A member does not start");
        Path log = directory.resolve("member/wal/0000000000000000-0000000000000000.wal");
        replace(log, "second", "SECOND");
        page.run(LOG, 1);
        page.run(LOG);
        RealEtcd.restore(temp.resolve("rescued.db"), temp.resolve("etcd"));
        replace(log, "SECOND", "second");
    }

    private void damagedEngine() throws IOException {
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

    private void lostQuorum() throws IOException {
        put("fourth");
        // Each member has another URL, because an id is derived from it and from the second.
        ask("member", "add", "lost", "--peer-urls", "http://127.0.0.2:0");
        server.destroyForcibly().onExit().join();
        page.run(QUORUM);
        start(QUORUM);
        assertKeys("first", "fourth", "second", "third");

        String added = ask("member", "add", "m2", "--learner", "--peer-urls", "http://127.0.0.3:0");
        page.replace("91bc3c398fb3c146", added.split("\\s+")[1]).run(REPLACE);
        page.run(REPLACE);
    }

    private void restore() throws IOException {
        ask("user", "add", "root:secret");
        ask("auth", "enable");
        Process backup = new ProcessBuilder(RunningServer.image().resolve("bin/kvd").toString(),
                "snapshot", "save", temp.resolve("backup.db").toString(),
                "--endpoints", etcdctl.server().toString(), "--user", "root:secret").start();
        assertEquals(0, backup.onExit().join().exitValue());
        stop();
        page.run("Disk full");
        Path original = Files.createDirectory(directory.resolve("etcd-original"));
        for (int i = 0; i < 4; i++) {
            page.run(RESTORE);
        }
        start(RESTORE);
        assertTrue(Files.notExists(original));
        assertNotEquals(members, ask("--user", "root:secret", "member", "list"));
        ask("--user", "root:secret", "auth", "disable");
        put("fifth");
        stop();
        for (int i = 0; i < 3; i++) {
            page.run(CHANGE);
        }
        start(CHANGE);
        assertKeys("fifth", "first", "fourth", "second", "third");
    }

    private void start(String heading) throws IOException {
        Path log = temp.resolve("server.log");
        server = page.start(heading, log);
        Await.until("the member is ready", () -> !server.isAlive()
                || Files.readString(log).contains("ready to serve client requests"));
        assertTrue(server.isAlive(), Files.readString(log));
    }

    private void stop() {
        server.destroy();
        server.onExit().join();
    }

    private static void replace(Path log, String text, String other) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            byte[] start = new byte[64 << 10];
            file.readFully(start);
            file.seek(new String(start, StandardCharsets.ISO_8859_1).indexOf(text));
            file.writeBytes(other);
        }
    }

    private String ask(String... arguments) throws IOException {
        Etcdctl.Outcome outcome = etcdctl.run(arguments);
        assertEquals(0, outcome.exitCode(), outcome.output());
        return outcome.output();
    }

    private void put(String key) throws IOException {
        ask("put", key, "value");
    }

    private void assertKeys(String... keys) throws IOException {
        assertEquals(List.of(keys),
                List.of(ask("get", "", "--from-key", "--keys-only").split("\\s+")));
    }
}
