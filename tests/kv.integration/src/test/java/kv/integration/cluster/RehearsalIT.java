package kv.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import kv.testing.HostFeature;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Rehearses with the files of a running etcd (Debian's, or `-Dkvd.etcd=PATH`).
@Tag("long")
@Tag("any-etcd")
@Timeout(600)
class RehearsalIT {

    private static final String SECRET = "secret";

    @TempDir
    Path temp;
    @TempDir
    Path work;

    @AutoClose
    private ProcessMember etcd;
    private Path first;
    private ExternalCommand rehearse;

    @BeforeEach
    void startEtcd() throws IOException {
        etcd = ProcessMember.etcd(temp.resolve("etcd")).start();
        first = temp.resolve("first.db");
        rehearse = LinkedImage.BUILT.kvd().with("rehearse", first, "--work-dir", work);
    }

    @AfterEach
    void killEtcd() {
        etcd.kill();
    }

    @Test
    void theReplayEqualsEtcdWithoutNetworkChangesOrSecrets() throws IOException {
        HostFeature.STRACE.ifMissing(Assumptions::abort);
        etcd.rpc().put(SECRET, SECRET);
        etcd.etcdctl().succeed("snapshot", "save", first);
        ExternalCommand root = changeKeysLeasesAndUsers();
        Path later = temp.resolve("later.db");
        root.succeed("snapshot", "save", later);
        String hash = root.succeed("endpoint", "hashkv").split(", ")[1].strip();
        root.succeed("put", SECRET, "after the later snapshot");
        etcd.process().signal("STOP"); // it keeps its locks
        Path log = etcd.directory().resolve("member/wal");
        ExternalCommand checksums = ExternalCommand.of(
                "find", first, later, log, "-type", "f", "-exec", "cksum", "{}", "+");
        String before = checksums.succeed();
        Path trace = temp.resolve("trace");

        String output = rehearse.wrappedBy(ExternalProgram.require("strace", "strace"), "-f",
                        "--seccomp-bpf", "-o", trace, "-e", "execve,bind,listen,connect,/^send")
                .succeed("--later", later, "--wal-dir", log,
                        "--etcd-version", etcd.program().version());

        assertTrue(output.contains("users 2, roles 1"), output);
        assertTrue(output.contains(" " + hash + " at revision"), output);
        assertFalse(output.contains(SECRET), output);
        assertEquals(before, checksums.succeed());
        assertEquals(List.of(), workFiles());
        assertTrue(Files.readString(trace).contains("bin/java"));
        // At any start, Java creates unused sockets to probe for IPv6, and asks nscd for its user.
        assertEquals(List.of(), Files.readAllLines(trace).stream()
                .filter(call -> call.matches("\\d+ +(bind|listen|connect|send.*AF_INET).*"))
                .filter(call -> !call.contains("/nscd/")).toList());
    }

    /// Fills more than one segment of the log, and returns etcdctl with the login of root.
    private ExternalCommand changeKeysLeasesAndUsers() throws IOException {
        for (int i = 0; i < 70; i++) {
            etcd.rpc().put(SECRET + i % 5, new byte[1_000_000]);
        }
        ExternalCommand etcdctl = etcd.etcdctl();
        etcdctl.succeed("del", SECRET + 0);
        etcdctl.succeed("compact", etcd.revision());
        String lease = etcdctl.succeed("lease", "grant", 3600).split(" ")[1];
        for (String command : List.of("put secret-leased secret --lease " + lease,
                "user add root:secret", "user grant-role root root", "user add secret:secret",
                "role add secret", "role grant-permission secret readwrite secret",
                "user grant-role secret secret", "auth enable",
                "--user secret:secret put secret secret", "--user root:secret lease grant 3600")) {
            etcdctl.succeed((Object[]) command.split(" "));
        }
        assertEquals(1, etcdctl.run("--user", "secret:secret", "put", "secret-denied", SECRET)
                .exitCode());
        return etcdctl.with("--user", "root:secret");
    }

    @Test
    void neitherASignalNorASmallHeapLeavesACopyBehind() throws IOException {
        for (int i = 0; i < 70; i++) {
            etcd.rpc().put(i + "k".repeat(1_000_000), "");
        }
        etcd.etcdctl().succeed("snapshot", "save", first);

        try (RunningProcess rehearsal = rehearse.withJvmOptions("-Xmx512m").start()) {
            rehearsal.awaitLine("checked 6");
            assertEquals(PosixFilePermissions.fromString("rwx------"),
                    Files.getPosixFilePermissions(workFiles().getFirst()));
            assertEquals(143, rehearsal.stop());
            assertFalse(rehearsal.log().contains("Error"), rehearsal.log());
        }
        assertEquals(List.of(), workFiles());

        CommandResult refused = rehearse.withJvmOptions("-Xmx64m").run();
        assertTrue(refused.err().contains("Next: run with KVD_JVM_OPTS=-Xmx"), refused.err());
        assertEquals(List.of(), workFiles());
    }

    /// A member that applies such an entry logs a warning with the key.
    @Test
    void aWriteToTheV2ApiIsReportedWithoutItsKey() throws IOException {
        etcd.stop();
        etcd.deleteData();
        etcd.switchProgram(ServerProgram.debianEtcd()); // newer versions have no v2 API
        etcd.start("--enable-v2").etcdctl().succeed("snapshot", "save", first);
        ExternalCommand.of(ExternalProgram.require("curl", "curl"))
                .succeed("-f", "-XPUT", etcd.clientUrl() + "/v2/keys/" + SECRET, "-d", "value=1");
        etcd.rpc().put(SECRET, SECRET);
        Path later = temp.resolve("later.db");
        etcd.etcdctl().succeed("snapshot", "save", later);

        CommandResult result =
                rehearse.run("--later", later, "--wal-dir", etcd.directory().resolve("member/wal"));

        assertEquals(4, result.exitCode(), result.output());
        assertTrue(result.out().contains("v2 API, which kvd skips: 1"), result.output());
        assertFalse(result.output().contains(SECRET), result.output());
    }

    private List<Path> workFiles() throws IOException {
        try (Stream<Path> files = Files.list(work)) {
            return files.toList();
        }
    }
}
