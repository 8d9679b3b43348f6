package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kv.api.text.EtcdReleases;
import kv.harness.ProcessMember;
import kv.testing.HostFeature;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Sends invalid and random input to the client port of a server from the image. Meanwhile, a
/// normal client must be served on its existing connection.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class ClientPortIT {

    private static final String RELEASE = "\"etcdserver\":\"" + EtcdReleases.NEWEST + "\"";

    private static final String VERSION = "GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final int CONNECTIONS = 200;

    private ProcessMember server;
    private URI url;
    private RawConnection client;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = ProcessMember.kvd(folder).start(
                "--listen-client-urls", "http://127.0.0.1:0"
                        + (HostFeature.IPV6.isAvailable() ? ",http://[::1]:0" : ""),
                "--advertise-client-urls", "http://127.0.0.1:0");
        url = server.process().listeners("client").getFirst();
        client = connect();
        assertOthersAreServed();
    }

    @AfterAll
    void stop() throws IOException {
        if (server != null) {
            client.close();
            server.close();
        }
    }

    private RawConnection connect() throws IOException {
        return new RawConnection(url);
    }

    private void assertOthersAreServed() throws IOException {
        String answer = client.send(VERSION).readResponse();
        assertTrue(answer.startsWith("HTTP/1.1 200 OK\r\n"), answer);
        assertTrue(answer.contains(RELEASE), answer);
    }

    private String ask(String method, String path) throws IOException {
        try (RawConnection connection = connect()) {
            return connection.send(method + " " + path
                    + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n").readAll();
        }
    }

    @Test
    void closesConnectionsWithRandomBytes() throws IOException {
        var random = new Random(7);
        for (int i = 0; i < 50; i++) {
            byte[] garbage = new byte[1 + random.nextInt(4_000)];
            random.nextBytes(garbage);
            garbage[0] = (byte) (i % 32);
            try (RawConnection other = connect()) {
                assertEquals("", other.send(garbage).readAll());
            }
            assertOthersAreServed();
        }
    }

    @Test
    void servesOthersBesideIncompleteAndSilentConnections() throws IOException {
        try (RawConnection half = connect(); RawConnection _ = connect()) {
            half.send(PREFACE.substring(0, 17));
            assertOthersAreServed();
        }
    }

    @Test
    void closesHttp2ConnectionsOnAProtocolError() throws IOException {
        try (RawConnection other = connect()) {
            // Sends a frame with a length of 16 MiB - 1, which exceeds the limit that the server
            // announces.
            other.send(PREFACE).send(new byte[] {-1, -1, -1, 0, 0, 0, 0, 0, 1}).readAll();
        }
        assertOthersAreServed();
    }

    @Test
    void servesOthersDuringManySlowRequests() throws IOException {
        List<RawConnection> others = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            others.add(connect().send("GET /version HTTP/1.1\r\nHost: loc"));
        }
        for (RawConnection other : others) {
            other.send("a");
        }
        assertOthersAreServed();
        for (RawConnection other : others) {
            other.close();
        }
        assertOthersAreServed();
    }

    @Test
    void rejectsTooLargeHeaders() throws IOException {
        try (RawConnection other = connect()) {
            String answer = other.send("GET /version HTTP/1.1\r\nHost: localhost\r\nX: "
                    + "x".repeat(1_200_000) + "\r\n\r\n").readAll();
            assertTrue(answer.isEmpty() || answer.startsWith("HTTP/1.1 431 "), answer);
        }
        assertOthersAreServed();
    }

    @Test
    void respondsLikeEtcdToUnknownPaths() throws IOException {
        assertTrue(ask("GET", "/nothing").startsWith("HTTP/1.1 404 Not Found\r\n"));
        assertTrue(ask("GET", "/nothing").endsWith("\r\n\r\n404 page not found\n"));
        String refused = ask("POST", "/version");
        assertTrue(refused.startsWith("HTTP/1.1 405 Method Not Allowed\r\n"), refused);
        assertTrue(refused.toLowerCase().contains("\r\nallow: get\r\n"), refused);
        assertTrue(refused.endsWith("\r\n\r\nMethod Not Allowed\n"), refused);
    }

    @Test
    void alsoListensOnIpv6() throws IOException {
        HostFeature.IPV6.ifMissing(Assumptions::abort);
        URI six = server.process().listeners("client").getLast();
        assertEquals("[::1]", six.getHost());
        try (RawConnection connection = new RawConnection(six)) {
            String answer = connection.send(VERSION).readResponse();
            assertTrue(answer.contains(RELEASE), answer);
        }
    }
}
