package kv.server.flags;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigFileTest {

    private static final String SAMPLE = """
            # The first member.
            name: 'm1'          # its name
            data-dir: /var/lib/kvd

            listen-client-urls: "http://10.0.0.1:2379,http://127.0.0.1:2379"
            advertise-client-urls: http://10.0.0.1:2379
            heartbeat-interval: 200
            election-timeout:   2000
            quota-backend-bytes: 8_000_000_000
            wal-dir:
            pre-vote: yes
            log-outputs: [stderr, '/var/log/kvd, all.log']
            client-transport-security:
                cert-file: /etc/kvd/server.pem
                key-file: /etc/kvd/server.key
                client-cert-auth: true
                allowed-cn: [ops, "Backup, Inc."]
            """;

    @TempDir
    private Path directory;

    private Flags.Request.Run run(byte[] content) {
        Path file = directory.resolve("kvd.yaml");
        try {
            Files.write(file, content);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return (Flags.Request.Run) Flags.read(List.of("--config-file", file.toString()), Map.of());
    }

    private ServerConfig config(String content) {
        return run(content.getBytes(StandardCharsets.UTF_8)).config();
    }

    private RefusedStart refusal(String content) {
        return assertThrows(RefusedStart.class, () -> config(content));
    }

    @Test
    void aLeaderPriorityOfZeroDiffersFromNone() {
        assertEquals(OptionalLong.of(0), config("leader-priority: 0").timing().leaderPriority());
        assertEquals(OptionalLong.empty(), config("leader-priority:").timing().leaderPriority());
        refusal("leader-priority: -1");
    }

    @Test
    void hasEtcdsKeysAndSections() {
        ServerConfig config = config(SAMPLE);
        assertEquals("m1", config.member().name());
        assertEquals(Path.of("/var/lib/kvd"), config.member().dataDirectory());
        assertEquals(2, config.listen().client().size());
        assertEquals(10, config.timing().electionTicks());
        assertEquals(8_000_000_000L, config.limits().quotaBytes());
        assertEquals(List.of("stderr", "/var/log/kvd, all.log"), config.log().outputs());
        assertTrue(config.security().client().asksCallers());
        assertEquals(Set.of("ops", "Backup, Inc."),
                config.security().client().server().names());
    }

    @Test
    void replacesFlagsAndVariables() throws IOException {
        Path file = Files.writeString(directory.resolve("a.yaml"), "name: file\n");
        var run = (Flags.Request.Run) Flags.read(List.of("--name", "flag", "--max-txn-ops=7"),
                Map.of("ETCD_CONFIG_FILE", file.toString(), "ETCD_NAME", "variable"));
        assertEquals("file", run.config().member().name());
        assertEquals(128, run.config().limits().maxTxnOps());
    }

    @Nested
    class AsPeopleSaveIt {

        private void same(String content, Charset charset) {
            assertEquals(config(SAMPLE), run(content.getBytes(charset)).config());
        }

        @Test
        void hasTheSameMeaning() {
            same("\uFEFF" + SAMPLE, StandardCharsets.UTF_8);
            same(SAMPLE.replace("\n", "\r\n"), StandardCharsets.UTF_8);
            same("\uFEFF" + SAMPLE.replace("\n", "\r\n"), StandardCharsets.UTF_16LE);
            same("\uFEFF" + SAMPLE, StandardCharsets.UTF_16BE);
            same("---\n" + SAMPLE + "...\n", StandardCharsets.UTF_8);
            same(SAMPLE.replace(": ", ":\t"), StandardCharsets.UTF_8);
            same(SAMPLE.strip(), StandardCharsets.UTF_8);
            same(SAMPLE.replace("\n", "   \n"), StandardCharsets.UTF_8);
            same(SAMPLE.replace("its name", "sein Name: für alle"), StandardCharsets.UTF_8);
        }

        @Test
        void refusesUtf16WithoutAMark() {
            RefusedStart refusal = assertThrows(RefusedStart.class,
                    () -> run(SAMPLE.getBytes(StandardCharsets.UTF_16LE)));
            assertTrue(refusal.reason().contains("line 1: the text is not in UTF-8"),
                    refusal.reason());
        }

        @Test
        void namesTheLineWithAnotherEncoding() {
            RefusedStart refusal = assertThrows(RefusedStart.class, () -> run("name: a\n# für\n"
                    .getBytes(StandardCharsets.ISO_8859_1)));
            assertTrue(refusal.reason().contains("kvd.yaml, line 2: the text is not in UTF-8"),
                    refusal.reason());
        }
    }

    @Nested
    class Errors {

        private void names(String line, String key, String content) {
            RefusedStart refusal = refusal(content);
            String told = refusal.reason() + " " + refusal.nextStep().orElse("");
            assertTrue(told.contains("kvd.yaml") && told.contains("line " + line)
                    && told.contains(key), told);
        }

        @Test
        void nameFileLineAndKey() {
            names("2", "heartbeat-interval", "name: a\nheartbeat-interval: fast\n");
            names("3", "client-transport-security.cert-file",
                    "name: a\nclient-transport-security:\n  cert-file: [a]\n");
            names("1", "heartbeat-interval", "heartbeat-interval: 300\n");
            names("2", "auto-compaction-mode", "name: a\nauto-compaction-mode: hourly\n");
            names("2", "listen-peer-urls", "name: a\nlisten-peer-urls: 10.0.0.1:2380\n");
            names("2", "grpc-keepalive-interval", "name: a\ngrpc-keepalive-interval: 5s\n");
        }

        /// Each file ends in the middle of a value, of a key, or of a list.
        @Test
        void nameThePlaceWhereAHalfWrittenFileEnds() {
            names("2", "listen-client-urls", "name: a\nlisten-client-urls: \"http://10.0.\n");
            names("2", "initial-clu", "name: a\ninitial-clu");
            names("2", "log-outputs", "name: a\nlog-outputs: [stderr, ");
            names("2", "log-outputs", "name: a\nlog-outputs: [stderr,\n\n\n");
        }

        @Test
        void neverShowAPassword() {
            RefusedStart refusal = refusal("discovery-config: {client: {auth: {password: 4711}}}");
            assertTrue(!refusal.reason().contains("4711"), refusal.reason());
            assertTrue(!refusal("discovery-password \"4711").reason().contains("4711"));
        }

        @Test
        void limitNestingAndSize() {
            names("1", "16", "a: " + "[".repeat(100_000));
            assertTrue(refusal("#" + " ".repeat(1 << 20)).reason().contains("megabyte"));
            names("1", "anchor", "a: &a [*a]\n");
        }
    }

    @Test
    void unknownKeysAreReportedWithTheNearestOne() {
        List<Notice> notices = run("nmae: a\ncert-file: b\n".getBytes(StandardCharsets.UTF_8))
                .notices();
        assertTrue(notices.stream().anyMatch(notice -> notice.fields().containsAll(
                List.of("nmae", 1, "name"))), notices.toString());
        assertTrue(notices.stream().anyMatch(notice -> notice.fields().containsAll(
                List.of("cert-file", 2, "client-transport-security.cert-file"))),
                notices.toString());
    }

    /// Randomly damaged files must lead to a configuration or a [RefusedStart], never to another
    /// exception.
    @Test
    void damagedFilesAreReadOrRefused() {
        var random = new Random(7);
        byte[] sample = SAMPLE.getBytes(StandardCharsets.UTF_8);
        byte[] signs = "{}[]&*!|>'\"%@`:,?-#\t\n\0<".getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < 500; i++) {
            byte[] damaged = sample.clone();
            for (int j = random.nextInt(4); j >= 0; j--) {
                damaged[random.nextInt(damaged.length)] = random.nextBoolean()
                        ? signs[random.nextInt(signs.length)] : (byte) random.nextInt();
            }
            try {
                run(damaged);
            } catch (RefusedStart e) {
                assertTrue(!e.reason().isEmpty());
            } catch (RuntimeException e) {
                throw new AssertionError(new String(damaged, StandardCharsets.ISO_8859_1), e);
            }
        }
    }

    @Test
    void ownDurationsTakeUnits() {
        for (String key : List.of("verify-files-interval", "backup-max-lag",
                "backup-snapshot-interval", "backup-retention")) {
            String start = "backup-url: file:///backup\n" + key;
            assertEquals(config(start + ": 172800000000000"), config(start + ": 48h"));
            assertEquals(config(start + ": 48h"), config(start + ": 2d"));
            assertTrue(refusal(start + ": 2w").reason().contains("168h"));
        }
    }

    @Test
    void warnsOfANumberThatMeansLessThanAMillisecond() {
        Map.of("24", true, "999999", true, "1000000", false, "0", false, "24us", false).forEach(
                (value, warned) -> assertEquals(warned, run(("verify-files-interval: " + value)
                        .getBytes(StandardCharsets.UTF_8)).notices().stream()
                        .anyMatch(notice -> notice.message().contains("nanoseconds")), value));
    }

    @Test
    void aRevocationListInASectionGetsTheKeyOfItsPort() {
        for (String port : List.of("client", "peer")) {
            String content = port + "-transport-security:\n  crl-file: crl.pem\n";
            assertTrue(assertThrows(RefusedStart.class,
                    () -> run(content.getBytes(StandardCharsets.UTF_8)))
                    .nextStep().orElseThrow().startsWith("set " + port + "-crl-file in "));
        }
    }

    @Test
    void aMisplacedDemandIsRefusedUnlessItIsOffOrMet() {
        String demand = "client-cert-auth: true\n";
        assertThrows(RefusedStart.class, () -> run(demand.getBytes(StandardCharsets.UTF_8)));
        for (String content : List.of("client-cert-auth: false",
                demand + "client-transport-security:\n  trusted-ca-file: ca.pem")) {
            assertTrue(run(content.getBytes(StandardCharsets.UTF_8)).notices().stream()
                    .anyMatch(notice -> notice.fields().contains("did-you-mean")), content);
        }
    }
}
