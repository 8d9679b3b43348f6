package kv.integration;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import kv.api.text.EtcdReleases;
import kv.harness.CommandResult;
import kv.harness.LinkedImage;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;
import kv.harness.ServerProgram;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests start-up errors and shutdown. An error message must contain the problem and the solution.
/// The exit code is 1, or 2 for an invalid command line, and nothing is changed.
class StartUpIT {

    private static final int REFUSED = 1;
    private static final int BAD_COMMAND_LINE = 2;
    private static final int DEATH_BY_SIGTERM = 143;
    private static final int DEATH_BY_SIGINT = 130;
    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    private static void assertSays(CommandResult start, String... words) {
        String reason = start.output().lines().toList().getLast();
        for (String word : words) {
            assertTrue(reason.contains(word), () -> word + "\nnot in: " + start.output());
        }
    }

    @Test
    void servesClientsWhenItLogsTheStatusThatTestcontainersAwaits() throws IOException {
        try (ProcessMember server = ProcessMember.kvd(directory).launch()) {
            server.process().awaitLine("\"status\":\"SERVING\"");
            server.rpc().put("a", "1");
        }
    }

    @Nested
    class Directory {

        @Test
        void inUseReportsTheOtherProcess() throws IOException {
            try (ProcessMember first = ProcessMember.kvd(directory).start()) {
                CommandResult second = ProcessMember.kvd(directory).runUntilExit();
                assertEquals(REFUSED, second.exitCode(), second.output());
                assertSays(second, directory.toString(), "is used by another process",
                        "pid " + first.process().pid(), "--data-dir");
                assertEquals(0, first.etcdctl().run("put", "a", "1").exitCode());
            }
        }

        @Test
        void belowAFileIsRejected() throws IOException {
            Path file = Files.createFile(directory.resolve("file"));
            CommandResult start = ProcessMember.kvd(file.resolve("data")).runUntilExit();
            assertEquals(REFUSED, start.exitCode(), start.output());
            assertSays(start, file.toString(), "--data-dir");
        }

        @Test
        void ofAnotherEngineIsRejectedWithASolution() throws IOException {
            ProcessMember.kvd(directory).start("--storage-engine=heap").close();
            CommandResult start =
                    ProcessMember.kvd(directory).runUntilExit("--storage-engine=rocksdb");
            assertEquals(REFUSED, start.exitCode(), start.output());
            assertSays(start, "was written by storage engine heap", "--storage-engine=heap");
        }

        @Test
        void withADamagedLogIsRejectedWithFileAndOffset() throws IOException {
            try (ProcessMember server = ProcessMember.kvd(directory).start()) {
                for (int i = 0; i < 3; i++) {
                    server.etcdctl().run("put", "damage-" + i, "me");
                }
                server.kill();
            }
            Path segment = segment();
            byte[] bytes = Files.readAllBytes(segment);
            bytes[indexOf(bytes, "damage-1")] ^= 1;
            Files.write(segment, bytes);
            CommandResult start = ProcessMember.kvd(directory).runUntilExit();
            assertEquals(REFUSED, start.exitCode(), start.output());
            assertSays(start, segment.getFileName().toString(), "offset");
            assertArrayEquals(bytes, Files.readAllBytes(segment));
        }

        private Path segment() throws IOException {
            try (Stream<Path> files = Files.list(directory.resolve("member/wal"))) {
                return files.filter(file -> file.toString().endsWith(".wal"))
                        .sorted().findFirst().orElseThrow();
            }
        }

        private static int indexOf(byte[] bytes, String text) {
            return new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
        }
    }

    @Nested
    class Address {

        @Test
        void inUseReportsUrlAndProcessAndChangesNoFile() throws IOException {
            HostFeature.PROC.ifMissing(Assumptions::abort);
            try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                String url = "http://127.0.0.1:" + taken.getLocalPort();
                Path fresh = directory.resolve("fresh");
                CommandResult start =
                        ProcessMember.kvd(fresh).runUntilExit("--listen-client-urls", url);
                assertEquals(REFUSED, start.exitCode(), start.output());
                assertSays(start, url, "address already in use",
                        "pid " + ProcessHandle.current().pid(), "--listen-client-urls");
                assertFalse(Files.exists(fresh));
            }
        }

        @Test
        void ofTheConsoleMustBeLoopback() throws IOException {
            CommandResult start = ProcessMember.kvd(directory)
                    .runUntilExit("--listen-admin-urls", "http://0.0.0.0:0");
            assertEquals(REFUSED, start.exitCode(), start.output());
            assertSays(start, "loopback");
        }
    }

    @Nested
    class CommandLine {

        @Test
        void withUnknownFlagSuggestsTheNearest() throws IOException {
            CommandResult start = LinkedImage.BUILT.kvd().run("--data-dri", directory);
            assertEquals(BAD_COMMAND_LINE, start.exitCode(), start.output());
            assertTrue(start.output().startsWith("flag provided but not defined: -data-dri\n"
                    + "Did you mean --data-dir?\n"), start.output());
        }

        @Test
        void withUnknownEngineListsTheInstalledOnes() throws IOException {
            CommandResult start =
                    ProcessMember.kvd(directory).runUntilExit("--storage-engine=etcd");
            assertEquals(REFUSED, start.exitCode(), start.output());
            assertSays(start, "rocksdb", "heap");
        }

        @Test
        void printsTheVersion() throws IOException {
            CommandResult start = LinkedImage.BUILT.kvd().run("--version");
            assertEquals(0, start.exitCode());
            assertTrue(start.output().startsWith(
                    "etcd Version: " + EtcdReleases.NEWEST + "\nkvd Version: "),
                    start.output());
        }
    }

    @Nested
    class Signal {

        @Test
        void sigtermStopsCleanlyAndKeepsTheData() throws IOException {
            try (ProcessMember server = ProcessMember.kvd(directory).start()) {
                server.etcdctl().succeed("put", "kept", "yes");
                server.process().signal("TERM");
                assertEquals(DEATH_BY_SIGTERM, server.process().awaitExit(STOP_LIMIT), server::log);

                String log = server.log();
                assertTrue(log.indexOf("received signal; shutting down") > 0, log);
                assertTrue(log.indexOf("closed etcd server") > log.indexOf("closing etcd server"),
                        log);
                assertEquals("kept\nyes\n", server.start().etcdctl().succeed("get", "kept"));
            }
        }

        /// The other initial member is not running, so this member never becomes ready. It must
        /// stop cleanly nevertheless.
        @Test
        void ofAMemberThatWaitsForOthersIsClean() throws IOException {
            try (ProcessCluster cluster = new ProcessCluster(directory).add(2, ServerProgram.KVD)) {
                ProcessMember waiting = cluster.member(1).launch();
                waiting.process().awaitLine("now serving peer/client/metrics");

                assertEquals(DEATH_BY_SIGTERM, waiting.stop());
                assertTrue(waiting.log().contains("closed etcd server"), waiting::log);
                assertFalse(waiting.log().contains("failed to start"), waiting::log);
            }
        }

        /// In Java, a process that ends by SIGTERM looks the same as one with exit code 143. So a
        /// Python script checks how the server ends.
        @Test
        void bySigtermLooksCleanToSystemd() throws Exception {
            HostFeature.PYTHON.ifMissing(Assumptions::abort);
            String parent = """
                    import subprocess, sys
                    server = subprocess.Popen(sys.argv[1:], stderr=subprocess.PIPE, text=True)
                    for line in server.stderr:
                        if "now serving peer/client/metrics" in line:
                            server.terminate()
                    print(server.wait())
                    """;

            assertEquals("-15\n", ProcessMember.kvd(directory)
                    .launchedBy(kvd -> kvd.wrappedBy("python3", "-c", parent))
                    .runUntilExit().out());
        }

        /// The server must not inherit an ignored SIGINT, which a build in the background has.
        @Test
        void sigintStopsCleanly() throws IOException {
            HostFeature.GNU_ENV.ifMissing(Assumptions::abort);
            try (ProcessMember server = ProcessMember.kvd(directory)
                    .launchedBy(kvd -> kvd.wrappedBy("env", "--default-signal=INT")).start()) {
                server.process().signal("INT");

                assertEquals(DEATH_BY_SIGINT, server.process().awaitExit(STOP_LIMIT), server::log);
            }
        }
    }
}
