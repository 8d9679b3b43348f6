package kv.server.flags;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kv.api.text.EtcdReleases;
import kv.member.config.ClusterState;
import kv.member.config.LogConfig;
import kv.member.config.LogRotation;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.net.IpAddresses;
import kv.server.flags.table.Flag;
import kv.server.flags.table.FlagTable;
import kv.server.flags.table.FlagType;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlagsTest {

    private static ServerConfig config(String... arguments) {
        return ((Flags.Request.Run) Flags.read(List.of(arguments), Map.of())).config();
    }

    private static Flags.Request.Print print(String... arguments) {
        return (Flags.Request.Print) Flags.read(List.of(arguments), Map.of());
    }

    private static RefusedStart refusal(String... arguments) {
        return assertThrows(RefusedStart.class, () -> Flags.read(List.of(arguments), Map.of()));
    }

    private static List<URI> urls(String... urls) {
        return List.of(urls).stream().map(URI::create).toList();
    }

    @Nested
    class Repeated {

        @Test
        void gatesAddUp() {
            ServerConfig config = config("--feature-gates=InitialCorruptCheck=true",
                    "--feature-gates", "CompactHashCheck=true");
            assertTrue(config.corruption().initial());
            assertFalse(config("--feature-gates=InitialCorruptCheck=true",
                    "--feature-gates=InitialCorruptCheck=false").corruption().initial());
            assertTrue(config("--feature-gates=AllAlpha=true", "--feature-gates=AllAlpha=false")
                    .corruption().initial());
        }

        @Test
        void theLastValueCounts() {
            ServerConfig config = config("--name=a", "-name", "b", "--pre-vote=false", "--pre-vote",
                    "--cors=http://a:1", "--cors=http://b:1");
            assertEquals("b", config.member().name());
            assertTrue(config.timing().preVote());
            assertEquals(Set.of("http://b:1"), config.listen().corsOrigins());
        }

        @Test
        void urlsStayAfterOneOfThemOrNone() {
            assertEquals(urls("http://127.0.0.1:1", "http://127.0.0.1:2"),
                    config("--listen-metrics-urls=http://127.0.0.1:1,http://127.0.0.1:2",
                            "--listen-metrics-urls=http://127.0.0.1:1", "--listen-metrics-urls=")
                            .listen().metrics());
        }

        @Test
        void engineOptionsAddUp() {
            assertEquals(Map.of("a", "3", "b", "2"), config("--storage-option=a=1,b=2",
                    "--storage-option=a=3").storage().options());
        }

        @Test
        void everyValueMustBeValid() {
            assertTrue(print("--snapshot-count=x", "--snapshot-count=1").err().contains("\"x\""));
            assertTrue(print("--pre-vote=x", "--pre-vote").err().contains("\"x\""));
        }
    }

    @Test
    void consoleWithOnlyItsOwnCaHasTheCertificateOfTheClientPort() {
        var security = config("--cert-file=m.pem", "--key-file=m.key", "--trusted-ca-file=ca.pem",
                "--admin-trusted-ca-file=browsers.pem").security();
        var console = security.console().server();
        assertEquals(security.client().server().certificate(), console.certificate());
        assertEquals(security.client().server().key(), console.key());
        assertEquals(Path.of("browsers.pem"), console.authorities().orElseThrow().path());
        assertTrue(security.console().asksCallers());
    }

    /// The tests of other modules show what these settings do.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --auth-token-ttl=7 | tokenTtlNs=7000000000
            --auto-compaction-mode=revision --auto-compaction-retention=7 | REVISION, retention=7
            --auto-compaction-mode=space --auto-compaction-retention=1 | SPACE, retention=3600000000
            --client-cert-allowed-hostname=a.test | hosts=[a.test]
            --client-crl-file=crl | --client-crl-file
            --discovery=http://d.test/token | http://d.test/token
            --discovery=http://d.test/token --discovery-proxy=p.test:1 | http://p.test:1
            --discovery-srv=d.test --discovery-srv-name=s | domain=d.test, service=s
            --grpc-keepalive-min-time=7s | minMs=7000
            --log-format=console | format=Optional[CONSOLE]
            --log-level=debug | level=DEBUG
            --log-outputs=file | outputs=[file]
            --peer-cert-allowed-cn=a | names=[a]
            --peer-cert-allowed-hostname=a.test | hosts=[a.test]
            --peer-crl-file=crl | --peer-crl-file
            --pre-vote=false | preVote=false
            --strict-reconfig-check=false | strictReconfigCheck=false
            """)
    void aFlagBecomesItsSetting(String flags, String setting) {
        String config = config(flags.split(" ")).toString();
        assertTrue(config.contains(setting), config);
        assertFalse(config().toString().contains(setting));
    }

    @Test
    void onlyTheRevocationListOfPeersAppliesToOutgoingConnections() {
        var security = config("--peer-crl-file=peers", "--client-crl-file=clients").security();
        assertEquals(security.peer().server().revoked(), security.peer().caller().revoked());
        assertTrue(security.client().caller().revoked().isEmpty());
    }

    @Test
    void theLocalAddressIsTheFirstAdvertisedOneThatOthersReach() {
        String urls = "--initial-advertise-peer-urls=http://127.0.0.1:1,http://192.0.2.1:1";
        assertEquals(Optional.of(IpAddresses.literal("192.0.2.1")),
                config(urls, "--feature-gates=SetMemberLocalAddr=true").process().localAddress());
        assertEquals(Optional.empty(), config(urls).process().localAddress());
    }

    @Nested
    class Defaults {

        @Test
        void areEtcds() {
            ServerConfig config = config();
            assertEquals("default", config.member().name());
            assertEquals(Path.of("default.etcd"), config.member().dataDirectory());
            assertEquals(10_000, config.member().snapshotCount());
            assertEquals(urls("http://localhost:2379"), config.listen().client());
            assertEquals(urls("http://localhost:2380"), config.listen().peer());
            assertEquals(urls("http://localhost:2379"), config.cluster().advertiseClient());
            assertEquals(Map.of("default", urls("http://localhost:2380")),
                    config.cluster().initial());
            assertEquals(ClusterState.NEW, config.cluster().state());
            assertEquals(100, config.timing().heartbeatMs());
            assertEquals(10, config.timing().electionTicks());
            assertEquals(7_000, config.timing().requestTimeoutMs());
            assertEquals(1_572_864, config.limits().maxRequestBytes());
            assertEquals(128, config.limits().maxTxnOps());
            assertEquals(2L << 30, config.limits().quotaBytes());
            assertEquals(0xFFFF_FFFFL, config.limits().maxConcurrentStreams());
            assertEquals(7_200_000, config.limits().keepAlive().intervalMs());
            assertEquals("rocksdb", config.storage().engine());
            assertEquals(100_000_000, config.storage().commitIntervalNs());
            assertEquals(List.of("stderr"), config.log().outputs());
            assertEquals(Optional.empty(), config.log().format());
        }

        @Test
        void initialClusterFollowsTheName() {
            ServerConfig config = config("--name", "m1", "-initial-advertise-peer-urls",
                    "http://10.0.0.1:2380");
            assertEquals(Path.of("m1.etcd"), config.member().dataDirectory());
            assertEquals(Map.of("m1", urls("http://10.0.0.1:2380")), config.cluster().initial());
        }

        @Test
        void theListenPortIsAdvertisedByDefault() {
            ServerConfig config = config("--listen-peer-urls=http://127.0.0.1:0",
                    "--listen-client-urls=http://127.0.0.1:0",
                    "--advertise-client-urls=http://127.0.0.1:0");
            assertEquals(urls("http://127.0.0.1:0"), config.cluster().advertisePeer());
            assertEquals(Map.of("default", urls("http://127.0.0.1:0")), config.cluster().initial());
        }
    }

    @Nested
    class Syntax {

        @Test
        void acceptsOneOrTwoDashesAndUsesTheLastValue() {
            assertEquals("c", config("-name=a", "--name=b", "-name", "c").member().name());
        }

        @Test
        void booleansHaveNoSeparateValue() {
            assertEquals(false, config("--pre-vote=false").timing().preVote());
            assertEquals(true, config("--pre-vote").timing().preVote());
            assertEquals("\"false\" is not a valid flag", refusal("--pre-vote", "false").reason());
        }

        @Test
        void anUnknownFlagSuggestsTheNearest() {
            Flags.Request.Print print = print("--listen-cleint-urls", "http://localhost:1");
            assertEquals(2, print.exitCode());
            assertTrue(print.err().startsWith(
                    "flag provided but not defined: -listen-cleint-urls\n"
                            + "Did you mean --listen-client-urls?\n"), print.err());
        }

        @Test
        void listsOfUrlsAreSortedWithoutDuplicates() {
            assertEquals(urls("http://127.0.0.1:1", "http://127.0.0.1:2"), config(
                    "--listen-peer-urls", "http://127.0.0.1:2, http://127.0.0.1:1,"
                    + "http://127.0.0.1:2").listen().peer());
        }

        @Test
        void versionPrintsEtcdsAndKvds() {
            assertTrue(print("--version").out()
                .startsWith("etcd Version: " + EtcdReleases.NEWEST + "\nkvd Version: "));
        }

        @Test
        void helpShowsEveryGroupWithDefaults() {
            String help = print("--help").out();
            assertTrue(help.startsWith("kvd is a replicated key-value server"), help);
            assertTrue(help.contains("\nMember:\n  --name 'default'\n"), help);
            assertTrue(help.contains("\nkvd:\n  --storage-engine 'rocksdb'\n"), help);
        }
    }

    @Nested
    class Environment {

        @Test
        void standsForFlags() {
            var run = (Flags.Request.Run) Flags.read(List.of(),
                    Map.of("ETCD_NAME", "m7", "ETCD_NO_SUCH", "1", "PATH", "x"));
            assertEquals("m7", run.config().member().name());
            assertTrue(run.notices().stream().anyMatch(notice -> notice.message()
                    .equals("unrecognized environment variable")
                    && notice.fields().contains("ETCD_NO_SUCH=1")), run.notices().toString());
        }

        @Test
        void isLoggedWithoutSecrets() {
            var run = (Flags.Request.Run) Flags.read(List.of(), Map.of(
                    "ETCD_ROOT_PASSWORD", "s3cret", "ETCD_DISCOVERY_PASSWORD", "s3cret",
                    "ETCD_DISCOVERY_USER", "ann:s3cret"));
            String logged = run.notices().toString();
            assertTrue(logged.contains("ETCD_ROOT_PASSWORD=<hidden>")
                    && logged.contains("ann:<hidden>") && !logged.contains("s3cret"), logged);
        }

        @Test
        void excludesTheFlag() {
            RefusedStart refusal = assertThrows(RefusedStart.class,
                    () -> Flags.read(List.of("--name", "x"), Map.of("ETCD_NAME", "")));
            assertEquals("conflicting environment variable is shadowed by corresponding "
                    + "command-line flag (either unset environment variable or disable flag))",
                    refusal.getMessage());
        }
    }

    @Nested
    class NotServedYet {

        @Test
        void isRejectedByName() {
            assertEquals("--listen-admin-urls: unix:// is not supported yet (unix:///run/a)",
                    refusal("--listen-admin-urls=unix:///run/a").reason());
        }

        @Test
        void isAcceptedWithItsDefault() {
            assertEquals("default", config("--auth-token=simple", "--max-learners=1",
                    "--compact-hash-check-time=60s", "--force-new-cluster=false").member().name());
        }

        @Test
        void isAcceptedWithoutEffect() {
            for (String phase : List.of("write-only", "write-only-skip-check",
                    "write-only-drop-data", "gone")) {
                assertEquals("default", config("--v2-deprecation", phase).member().name());
            }
        }

        @Test
        void theConsoleIsProtected() {
            assertTrue(refusal("--listen-admin-urls=http://0.0.0.0:2390").reason()
                    .contains("only loopback addresses"));
            assertTrue(refusal("--listen-admin-urls=https://127.0.0.1:1").reason()
                    .contains("needs a certificate"));
            assertTrue(refusal("--admin-environment=test:pink").reason().contains("colour pink"));
            assertEquals(urls("http://127.0.0.1:2390"),
                    config("--listen-admin-urls=http://127.0.0.1:2390").listen().admin());
        }
    }

    @Nested
    class Notices {

        private static List<String> of(String... arguments) {
            return ((Flags.Request.Run) Flags.read(List.of(arguments), Map.of())).notices()
                    .stream().map(Notice::message).toList();
        }

        @Test
        void announceDeprecatedFlagsAsEtcd() {
            assertTrue(of("--name=a", "--max-snapshots=5", "--v2-deprecation=gone").containsAll(
                    List.of("--max-snapshots is deprecated in 3.6 and will be decommissioned in "
                            + "3.8.", "--v2-deprecation is deprecated and scheduled for removal "
                            + "in v3.8. The default value is enforced, ignoring user input.")));
        }

        @Test
        void warnOfAServerWithoutFsync() {
            assertTrue(of("--unsafe-no-fsync").stream().anyMatch(text -> text.contains("UNSAFE")));
            assertFalse(config("--unsafe-no-fsync").storage().fsync());
            assertTrue(config().storage().fsync());
        }
    }

    @Test
    void logRotationIsRead() {
        assertEquals(Optional.empty(), config("--log-outputs=a.log").log().rotation());
        assertEquals(Optional.of(new LogRotation(100L << 20, 0, 0, false, false)),
                config("--enable-log-rotation", "--log-outputs=stderr,a.log").log().rotation());
        assertEquals(Optional.of(new LogRotation(5L << 20, 7, 3, true, true)),
                config("--enable-log-rotation", "--log-outputs=a.log", "--log-rotation-config-json",
                        "{\"maxSize\":5,\"maxage\":7,\"maxbackups\":3,\"localtime\":true,"
                                + "\"compress\":true}").log().rotation());
        for (String bad : List.of("{", "[]", "{\"maxsize\":\"a\"}", "{\"maxage\":-1}", "")) {
            assertTrue(refusal("--enable-log-rotation", "--log-outputs=a.log",
                    "--log-rotation-config-json=" + bad).reason()
                    .contains("log rotation config"), bad);
        }
    }

    @Test
    void logSettingsAreRead() {
        LogConfig log = config("--log-level=WARN", "--log-format=console",
                "--log-outputs=stderr,a.log").log();
        assertEquals(System.Logger.Level.WARNING, log.level());
        assertEquals(Optional.of(LogConfig.Format.CONSOLE), log.format());
        assertEquals(List.of("stderr", "a.log"), log.outputs());
        assertEquals(2, print("--log-level=trace").exitCode());
    }

    @Test
    void aMemberNeedsAnEventLoop() {
        assertEquals(1, config("--max-event-loops=1").limits().maxEventLoops());
        assertEquals(Integer.MAX_VALUE,
                config("--max-event-loops=4294967295").limits().maxEventLoops());
        refusal("--max-event-loops=0");
    }

    @Test
    void watchersGetFromTwoToTwentyFivePercent() {
        assertEquals(2, config().limits().watcherMemoryPercent());
        assertEquals(25, config("--watcher-memory-percent=25").limits().watcherMemoryPercent());
        refusal("--watcher-memory-percent=1");
        refusal("--watcher-memory-percent=26");
    }

    @Test
    void theMemoryLimitIsASize() {
        for (String size : List.of("512m", "512Mi", "512MB", "512MiB", "524288k", "536870912")) {
            assertEquals(512L << 20, config("--memory-limit=" + size).limits().memoryBytes());
        }
        for (String wrong : List.of("512", "0.1g", "much", "99999999999t")) {
            refusal("--memory-limit=" + wrong);
        }
    }

    @Test
    void engineOptionsAreNamesWithValues() {
        ServerConfig config = config("--storage-option=a=1,b=2", "--cors=http://a.example:80");
        assertEquals(Map.of("a", "1", "b", "2"), config.storage().options());
        assertEquals(Set.of("http://a.example:80"), config.listen().corsOrigins());
        refusal("--storage-option=a");
    }

    /// If a batch could have a size below 1, a compaction would never end.
    @Test
    void batchesWithoutALimitAreAsLargeAsCanBe() {
        String most = String.valueOf(Long.MAX_VALUE);
        ServerConfig config = config(
                "--backend-batch-limit", most, "--compaction-batch-limit", most);
        assertEquals(Integer.MAX_VALUE, config.storage().commitOperations());
        assertEquals(Integer.MAX_VALUE, config.storage().compactionBatch());
    }

    /// All members must store a lease with the same TTL, including those that run etcd.
    @Test
    void theShortestLeaseIsReckonedInWholeTicks() {
        assertEquals(2, config().timing().minLeaseTtlSeconds());
        assertEquals(7, config("--heartbeat-interval=1000", "--election-timeout=5000").timing()
                .minLeaseTtlSeconds());
    }

    @Test
    void everyFlagHasHelpAndADefaultOfItsType() {
        for (Flag flag : FlagTable.all()) {
            if (flag.type() != FlagType.ORIGINS && !flag.name().equals("leader-priority")) {
                flag.parse(flag.standard());
            }
            assertEquals(flag.treatment() == Flag.Treatment.LEGACY, flag.help().isEmpty(),
                    flag.name());
        }
    }
}
