package kv.integration.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import kv.harness.ServerProgram;
import kv.integration.program.IsolatedNetwork;
import kv.integration.program.ThreadLimit;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a member on hosts that hide or limit resources that Java expects.
@Tag("slow")
class HostLimitsIT {

    private static final long MB = 1 << 20;

    /// Runs a command in a mount namespace, after a script that has changed it.
    private static ExternalCommand inMountNamespace(String script, ExternalCommand command) {
        HostFeature.USER_NAMESPACES.ifMissing(Assumptions::abort);
        return command.wrappedBy(ExternalProgram.require("unshare", "util-linux"),
                "-rmpf", "--kill-child", "sh", "-c", script + " && exec \"$@\"", "-");
    }

    @Test
    void ignoresTheSignalsThatEtcdIgnoresAndEndsWithoutThreads(@TempDir Path folder)
            throws IOException {
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("m"))
                .launchedBy(ThreadLimit::limitable).start()) {
            for (String signal : List.of("USR1", "USR2", "ALRM", "PIPE", "XCPU", "PWR", "40")) {
                member.process().signal(signal);
            }
            member.rpc().put("a", "b");

            ThreadLimit.forbidNewThreads(member.process());
            assertThrows(StatusRuntimeException.class, () -> member.hashKv(0));
            assertEquals(3, member.process().awaitExit());
            assertTrue(member.log().contains("thread"), member::log);
        }
    }

    @Test
    void startsWithTheLogAndTheVariablesThatEtcdAccepts(@TempDir Path folder) throws IOException {
        Path log = folder.resolve("new folder/kvd.log");
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("m"))
                .launchedBy(command -> command.withEnv("ETCD_BACKUP_RETENTION", 5))
                .start("--enable-log-rotation", "--log-outputs=stderr," + log.toUri())) {
            member.stop();
            assertTrue(Files.readString(log).contains("ETCD_BACKUP_RETENTION"));
        }
    }

    /// The thread that cannot start belongs to the JDK, not to the member, so no code of the member
    /// sees the error.
    @Test
    void endsIfTheJdkCannotStartAThread(@TempDir Path folder) throws IOException {
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("m"))
                .launchedBy(ThreadLimit::limitable)
                .start("--listen-metrics-urls=http://127.0.0.1:0")) {
            member.rpc().put("a", "b");
            String metrics = member.process().awaitUrl("serving metrics").toString();
            ThreadLimit.forbidNewThreads(member.process());
            ExternalCommand.of(curl(), "-s", "-m", "5", metrics + "/livez").run();
            assertEquals(3, member.process().awaitExit());
            assertTrue(member.log().contains("stopping because a thread cannot be started"));
        }
    }

    /// The first host is a system container; the second is a container whose memory limit is set on
    /// a hidden control group.
    @ParameterizedTest
    @ValueSource(strings = {
        "echo 'MemTotal: 524288 kB' >/sys/fs/cgroup/m; mount --bind /sys/fs/cgroup/m /proc/meminfo",
        "cd /sys/fs/cgroup; mkdir memory; echo 4:memory:/task >own; echo 9223372036854771712"
                + " >memory/memory.limit_in_bytes; printf 'rss 1\\nhierarchical_memory_limit"
                + " 536870912\\n' >memory/memory.stat; mount -t tmpfs none /proc;"
                + " mkdir /proc/self; cp own /proc/self/cgroup"})
    void heapAndPlanFollowTheLowestLimit(String host) throws IOException {
        String output = inMountNamespace("mount -t tmpfs none /sys/fs/cgroup; " + host,
                ExternalCommand.of("sh", "-c", "name=kvd home=$1; . \"$home/lib/launch.sh\";"
                        + " asked=; size_server; echo $sizes", "-", LinkedImage.BUILT.home()))
                .succeed();
        assertTrue(output.contains("-Xmx256m -Dkvd.memory.megabytes=512"), output);
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void takesOverAndServesMetricsOverIpV6WithOnlyProcessesInProc(@TempDir Path folder)
            throws IOException {
        try (ProcessMember member = ProcessMember.etcd(folder.resolve("m")).start()) {
            member.rpc().put("a", "b");
            member.stop();
            member.switchProgram(ServerProgram.KVD);
            member.launchedBy(command ->
                            inMountNamespace("mount -t proc -o subset=pid proc /proc", command))
                    .start("--listen-metrics-urls=http://[::1]:2381");
            assertEquals("b", member.rpc().get("a"));
            assertEquals("ok", ExternalCommand.of(curl(), "-sf", "--noproxy", "*")
                    .succeed("http://[::1]:2381/livez").strip());
            assertTrue(member.metric("kvd_memory_limit_bytes") > 128 * MB);
            member.kill(); // unshare does not pass SIGTERM on
        }
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void needsNoMacAddressOnAHostWithOnlyLoopback(@TempDir Path folder) throws IOException {
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("m")).start()) {
            String output = ExternalCommand.of("sh", "-c", "exec \"$@\" 2>&1", "-",
                    LinkedImage.BUILT.resolve("bin/kvd"), "snapshot", "save",
                    folder.resolve("snapshot.db"), "--endpoints", member.clientUrl()).succeed();
            assertFalse(output.contains("hardware address"), output);
            assertFalse(member.log().contains("hardware address"), member::log);
        }
    }

    @Test
    @ExtendWith(IsolatedNetwork.class)
    void waitsForAnAddressIfAskedToButNeverForAPort(@TempDir Path folder) throws IOException {
        ExternalCommand server =
                LinkedImage.BUILT.kvd().with("--listen-client-urls=http://192.0.2.1:2379",
                        "--advertise-client-urls=http://192.0.2.1:2379").inDirectory(folder);
        assertEquals(1, server.start().awaitExit());
        ExternalCommand waiting = server.withEnv("KVD_AWAIT_ADDRESSES", "true");
        try (RunningProcess first = waiting.start()) {
            first.awaitLine("waiting until this machine has the address");
            assertFalse(Files.exists(folder.resolve("default.etcd/member")));
            ExternalCommand.of("ip", "address", "add", "192.0.2.1/32", "dev", "lo").succeed();
            first.awaitReady();
            assertEquals(1, waiting.start("--data-dir=second").awaitExit());
        }
    }

    private static Path curl() {
        return ExternalProgram.require("curl", "curl");
    }
}
