package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import kv.testing.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Shows what flags do to a running member. One member has most of them, because starts are slow.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FlagEffectsTest {

    private static final Logger LOG = Logger.getLogger("kv");
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();
    private static final Handler RECORDER = new StreamHandler() {
        @Override
        public void publish(LogRecord record) {
            LOGGED.add(record.getMessage().split(" \\{", 2)[0]); // without the fields
        }
    };

    @TempDir
    private static Path directory;
    private static TestServer server;
    private static String metricsUrl;

    @BeforeAll
    static void start() throws IOException {
        LOG.addHandler(RECORDER);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        metricsUrl = FreePorts.freeUrl();
        server = TestServer.start(directory, "--name=one", "--max-txn-ops=1",
                "--advertise-client-urls=http://one.test:1", "--max-request-bytes=1000",
                "--cors=http://page.test:1", "--host-whitelist=one.test",
                "--listen-metrics-urls=" + metricsUrl, "--max-concurrent-streams=7",
                "--warning-apply-duration=1ns", "--warning-unary-request-duration=1ns",
                "--watch-progress-notify-interval=100ms", "--socket-reuse-port",
                "--compaction-batch-limit=2", "--compaction-sleep-interval=100ms");
    }

    @AfterAll
    static void stop() {
        server.close();
        LOG.removeHandler(RECORDER);
    }

    private static String ask(String path, String json) throws IOException {
        return server.ask(path, json, "Host: one.test");
    }

    private static double metric(String series) throws IOException {
        return TestServer.metricSum(TestServer.ask(URI.create(metricsUrl), "/metrics", ""), series);
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void publishesItsNameAndUrls() throws IOException {
        String members = ask("/v3/cluster/member/list", "{}");
        assertHas("'name':'one'", members);
        assertHas("'clientURLs':['http://one.test:1']", members);
    }

    @Test
    void limitsRequests() throws IOException {
        String read = "{'request_range':{'key':'YQ=='}}";
        assertHas("'succeeded'", ask("/v3/kv/txn", "{'success':[" + read + "]}"));
        assertHas("too many operations",
                ask("/v3/kv/txn", "{'success':[" + read + "," + read + "]}"));
        assertHas("request is too large",
                ask("/v3/kv/put", "{'key':'YQ==','value':'" + "YWFh".repeat(400) + "'}"));
    }

    @Test
    void servesOnlyListedHostsAndOrigins() throws IOException {
        assertHas(" 421 ", server.ask("/version", "", "Host: other.test"));
        assertHas(": http://page.test:1",
                server.ask("/version", "", "Host: one.test", "Origin: http://page.test:1"));
        assertHas(" 403 ",
                server.ask("/version", "", "Host: one.test", "Origin: http://other.test:1"));
    }

    @Test
    void servesBasicMetricsOnTheirOwnPort() throws IOException {
        server.url();
        assertEquals(1, metric("etcd_server_has_leader"));
        assertFalse(ask("/metrics", "").contains("grpc_server_handling_seconds"));
    }

    @Test
    void announcesTheLimitOfStreams() throws IOException {
        try (var socket = new Socket(server.url().getHost(), server.url().getPort())) {
            socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"
                    .getBytes(StandardCharsets.US_ASCII));
            int length = socket.getInputStream().readNBytes(9)[2];
            assertHas("\0\3\0\0\0\7", new String(
                    socket.getInputStream().readNBytes(length), StandardCharsets.US_ASCII));
        }
    }

    @Test
    void warnsOfSlowRequests() throws IOException {
        // A warning may follow its response, but not the response to the next request.
        ask("/v3/lease/grant", "{'TTL':60}");
        ask("/v3/lease/grant", "{'TTL':60}");
        assertTrue(LOGGED.containsAll(List.of("apply request took too long", "request stats")),
                LOGGED::toString);
    }

    @Test
    void logsWhatScriptsWaitFor() throws IOException {
        ask("/version", "");
        assertTrue(LOGGED.containsAll(List.of("ready to serve client requests",
                "published local member to cluster through raft",
                "serving peer traffic", "now serving peer/client/metrics")), LOGGED::toString);
    }

    @Test
    void warnsOfAnOpenDataDirectory() {
        assertTrue(LOGGED.contains("check file permission"));
    }

    @Test
    void reportsProgressToIdleWatchers() throws IOException {
        try (Socket watch = TestServer.send(server.url(), "/v3/watch",
                "{'create_request':{'key':'eg==','progress_notify':true}}", "Host: one.test")) {
            assertEquals(List.of(true, false), TestServer.lines(watch).lines()
                    .filter(line -> line.contains("result")).limit(2)
                    .map(line -> line.contains("created")).toList());
        }
    }

    @Test
    void sharesItsPort() throws IOException {
        try (var other = new ServerSocket()) {
            other.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            other.bind(new InetSocketAddress(server.url().getHost(), server.url().getPort()));
            assertEquals(server.url().getPort(), other.getLocalPort());
        }
    }

    @Test
    void compactsInBatchesWithPauses() throws IOException {
        for (int i = 0; i < 8; i++) {
            ask("/v3/kv/put", "{'key':'YQ=='}");
        }
        long startNs = System.nanoTime();
        assertHas(" 200 ", ask("/v3/kv/compaction", "{'revision':9,'physical':true}"));
        // Four batches have three pauses. A busy machine only makes this longer.
        assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(300));
        assertTrue(
                metric("etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds_count") >= 3);
    }

    @Test
    void keepsTheLogInItsOwnDirectory(@TempDir Path other) {
        Path data = other.resolve("data");
        Path log = other.resolve("log");
        try (var apart = TestServer.start(data, "--wal-dir=" + log)) {
            apart.url();
            assertTrue(Files.exists(log.resolve("0000000000000000-0000000000000000.wal")));
            assertFalse(Files.exists(data.resolve("member/wal")));
        }
    }

    @Test
    void notesItsAlarmForTheModeSpaceEvenIfItStopsAtOnce(@TempDir Path other) throws IOException {
        try (var full = TestServer.start(other, "--quota-backend-bytes=1")) {
            assertHas("space exceeded", full.ask("/v3/kv/put", "{'key':'YQ=='}"));
        }
        assertTrue(Files.exists(other.resolve("member/nospace.raised")));
    }

    @Test
    void servesHttpApartAndWithoutTheGateway(@TempDir Path other) throws IOException {
        URI http = URI.create(FreePorts.freeUrl());
        try (var apart = TestServer.start(
                other, "--listen-client-http-urls=" + http, "--enable-grpc-gateway=false")) {
            assertNotEquals(http, apart.url());
            assertHas("etcdserver", TestServer.ask(http, "/version", ""));
            assertHas(" 404 ", TestServer.ask(http, "/v3/kv/range", "{'key':'YQ=='}"));
        }
    }
}
