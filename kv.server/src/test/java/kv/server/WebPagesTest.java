package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.testing.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which requests of browsers a member admits.
class WebPagesTest {

    private static final String PAGE = "Origin: https://page.test";
    private static final String KEY = "{'key':'YQ=='}";
    private static final String ALLOW = "Access-Control-Allow-Origin";
    private static final int TEXT_FRAME = 0x81;
    private static final int CLOSE_FRAME = 0x88;

    private static TestServer server;
    private static List<URI> ports;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        String metrics = FreePorts.freeUrl();
        String peer = FreePorts.freeUrl();
        server = TestServer.start(directory, "--advertise-client-urls=http://own.test:1",
                "--listen-metrics-urls=" + metrics, "--listen-peer-urls=" + peer);
        ports = List.of(server.url(), URI.create(metrics), URI.create(peer));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static int status(String response) {
        return Integer.parseInt(response.split(" ")[1]);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | Host: 127.0.0.1:1
            200 | Host: [::1]:1
            200 | Host: LocalHost.
            200 | Host: own.test:1
            421 | Host: rebound.test:1
            421 | Host: 127.0.0.1.rebound.test
            403 | Host: localhost:1;Origin: https://page.test
            403 | Host: localhost:1;Origin: http://localhost:2
            403 | Host: localhost:1;Origin: null
            200 | Host: localhost:1;Origin: http://localhost:1
            403 | Sec-Fetch-Site: cross-site;Sec-Fetch-Dest: script
            403 | Sec-Fetch-Site: same-site;Sec-Fetch-Dest: iframe
            200 | Sec-Fetch-Site: cross-site;Sec-Fetch-Dest: document
            """)
    void everyPortChecksHostAndOrigin(int expected, String headers) throws IOException {
        for (URI port : ports) {
            String path = port.equals(ports.get(1)) ? "/metrics" : "/version";
            String response = TestServer.ask(port, path, "", headers.split(";"));
            assertEquals(expected, status(response), port + " " + response);
            assertFalse(response.contains(ALLOW), response);
        }
    }

    @Test
    void aPostWithoutPreflightChangesNothing() throws IOException {
        String refusal = server.ask("/v3/kv/put", KEY, PAGE, "Content-Type: text/plain");
        assertEquals(403, status(refusal));
        assertTrue(refusal.contains("--cors='https://page.test:443'"), refusal);
        assertFalse(server.ask("/v3/kv/range", KEY).contains("kvs"));
    }

    @Test
    void namedOriginsAndHostsAreAdmitted(@TempDir Path directory) throws IOException {
        try (var named = TestServer.start(
                directory, "--cors=https://page.test:443", "--host-whitelist=proxy.test")) {
            assertTrue(named.ask("/v3/kv/put", KEY, PAGE, "Host: proxy.test")
                    .contains(ALLOW + ": https://page.test\r\n"));
            assertEquals(200, status(named.ask("/version", "", "Host: localhost")));
            assertEquals(403, status(named.ask("/version", "", "Origin: http://page.test")));
        }
    }

    @Test
    void withAuthenticationAPageReachesOnlyWhatNeedsALogin(@TempDir Path directory)
            throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "secret");
        try (var secured = TestServer.start(directory.resolve("data"),
                "--root-password-file=" + password, "--bcrypt-cost=4")) {
            String login = secured.ask(
                    "/v3/auth/authenticate", "{'name':'root','password':'secret'}", PAGE);
            String token = "Authorization: " + login.replaceFirst("(?s).*'token':'(.*)'.*", "$1");
            String put = secured.ask("/v3/kv/put", KEY, PAGE, token, "Host: any.test");
            assertEquals(200, status(put), put);
            assertTrue(put.contains(ALLOW + ": *"), put);
            for (String path : List.of("/metrics", "/health", "/debug/vars", "/v3/auth/status")) {
                String refusal = secured.ask(path, "", PAGE, token);
                assertEquals(403, status(refusal), path);
                assertFalse(refusal.contains(ALLOW), refusal);
            }
        }
    }

    @Test
    void aWebSocketMayHaveTheServersOwnOrigin() throws IOException {
        assertEquals(101, handshake("Origin: http://own.test:1/"));
        assertEquals(403, handshake(PAGE));
    }

    @Test
    void aPagesWebSocketTakesNoRequestAfterAuthDisable(@TempDir Path directory) throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "secret");
        try (var secured = TestServer.start(directory.resolve("data"),
                "--root-password-file=" + password, "--bcrypt-cost=4",
                "--advertise-client-urls=http://own.test:1");
                Socket page = openWatch(secured.url(), PAGE);
                Socket program = openWatch(secured.url(), "Origin: http://own.test:1")) {
            assertEquals(101, status(readHead(page)));
            assertEquals(101, status(readHead(program)));
            assertEquals(TEXT_FRAME, watch(page));
            String token = secured
                    .ask("/v3/auth/authenticate", "{'name':'root','password':'secret'}")
                    .replaceFirst("(?s).*'token':'(.*)'.*", "Authorization: $1");
            assertEquals(200, status(secured.ask("/v3/auth/disable", "{}", token)));

            assertEquals(CLOSE_FRAME, watch(page));
            assertEquals(TEXT_FRAME, watch(program));
        }
    }

    private static int handshake(String origin) throws IOException {
        try (Socket socket = openWatch(server.url(), origin)) {
            return status(readHead(socket));
        }
    }

    private static Socket openWatch(URI url, String origin) throws IOException {
        var socket = new Socket(url.getHost(), url.getPort());
        socket.getOutputStream().write(String.join("\r\n", "GET /v3/watch HTTP/1.1",
                "Host: own.test:1", "Connection: Upgrade", "Upgrade: websocket",
                "Sec-WebSocket-Version: 13", "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
                origin, "\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String readHead(Socket socket) throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        return head.toString();
    }

    /// Asks for a watcher, and returns the first byte of the response's frame.
    private static int watch(Socket socket) throws IOException {
        byte[] request = "{\"create_request\":{\"key\":\"YQ==\"}}".getBytes(StandardCharsets.UTF_8);
        socket.getOutputStream().write(
                new byte[] {(byte) TEXT_FRAME, (byte) (0x80 | request.length), 0, 0, 0, 0});
        socket.getOutputStream().write(request);
        var in = new DataInputStream(socket.getInputStream());
        int kind = in.readUnsignedByte();
        int length = in.readUnsignedByte();
        in.skipNBytes(length == 126 ? in.readUnsignedShort() : length);
        return kind;
    }
}
