package kv.transport.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.api.spi.http.WebSocket;
import kv.transport.RawClient;
import kv.transport.TestPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sends raw frames to a handler that returns each message in two pieces.
class WebSocketTest {

    /// The key is the example in RFC 6455.
    private static final String HANDSHAKE = "GET /echo HTTP/1.1\r\nHost: h\r\n"
            + "Connection: keep-alive, Upgrade\r\nUpgrade: websocket\r\n"
            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n";
    private static final int MAX_BYTES = 100;
    private static final int LAST = 0x80;
    private static final int TEXT = 1;
    private static final int CLOSE = 8;
    private static final int PING = 9;
    private static final HttpConfig CONFIG = HttpConfig
            .standard(new AccessControl(
                    true, Set.of("https://friend"), Set.of("h"), Stream::empty, () -> false))
            .withMaxBodyBytes(MAX_BYTES);

    private static TestPort port(HttpConfig config) throws IOException {
        return new TestPort().with(config).with("/echo", exchange -> exchange.webSocket("")
                .ifPresentOrElse(WebSocketTest::echo, () -> TestPort.says("no").accept(exchange)))
                .open();
    }

    private static void echo(WebSocket socket) {
        socket.read(message -> {
            socket.send(message, false);
            socket.send(new byte[] {'!'}, true);
            echo(socket);
        });
    }

    /// A short frame, with a mask that changes nothing.
    private static String frame(int type, String content) {
        return "" + (char) type + (char) (0x80 | content.length()) + "\0\0\0\0" + content;
    }

    private static RawClient connect(TestPort port, String frames) throws IOException {
        RawClient client = port.client();
        String head = client.say(HANDSHAKE + "\r\n" + frames).hearUntil("\r\n\r\n");
        assertTrue(head.contains("s3pPLMBiTxaQ9kYGzzhZRbK+xOo="), head);
        return client;
    }

    private static int closeStatus(RawClient client) throws IOException {
        String frame = client.hearAll();
        assertEquals(LAST | CLOSE, frame.charAt(0));
        return frame.charAt(2) << 8 | frame.charAt(3);
    }

    @Test
    void passesMessagesInOrderAndAnswersControlFrames() throws IOException {
        try (TestPort port = port(CONFIG); RawClient client = connect(port,
                frame(TEXT, "a") + frame(LAST, "b") + frame(LAST | TEXT, "c"))) {
            assertEquals("\1\2ab\u0080\1!", client.hearUntil("!"));
            assertEquals("\1\1c\u0080\1!", client.hearUntil("!"));
            assertEquals("\u008a\1p", client.say(frame(LAST | PING, "p")).hearUntil("p"));
            assertEquals(1000, closeStatus(client.say(frame(LAST | CLOSE, ""))));
        }
    }

    @Test
    void closesWithTheReason() throws IOException {
        String full = "x".repeat(MAX_BYTES);
        try (TestPort port = port(CONFIG);
                RawClient large = connect(port, frame(LAST | TEXT, full + "x"));
                RawClient pieces = connect(port, frame(TEXT, full) + frame(LAST, "x"));
                RawClient unmasked = connect(port, "\u0081\1x");
                RawClient idle = connect(port, "")) {
            assertEquals(1009, closeStatus(large));
            assertEquals(1009, closeStatus(pieces));
            assertEquals(1002, closeStatus(unmasked));
            port.protocol().close();
            assertEquals(1001, closeStatus(idle));
        }
    }

    @Test
    void closesAConnectionWhoseMessageNeverEnds() throws IOException {
        try (TestPort port = port(CONFIG.withTimeouts(60_000, 200, 500));
                RawClient idle = connect(port, frame(LAST | TEXT, "a"));
                RawClient silent = connect(port, "");
                RawClient slow = connect(port, frame(LAST | TEXT, "a"))) {
            idle.hearUntil("!");
            slow.hearUntil("!");
            assertEquals("", slow.say(frame(TEXT, "a")).hearAll());
            assertEquals("", silent.hearAll());
            assertEquals("\u008a\1p", idle.say(frame(LAST | PING, "p")).hearUntil("p"));
        }
    }

    @ParameterizedTest
    @CsvSource({"https://friend, 13, 101", "http://h, 13, 101", "https://other, 13, 403",
        "https://friend, 8, 200"})
    void needsAnAllowedOriginAndAKnownVersion(String origin, String version, String status)
            throws IOException {
        try (TestPort port = port(CONFIG); RawClient client = port.client()) {
            client.say(HANDSHAKE.replace("13", version) + "Origin: " + origin + "\r\n\r\n");
            assertEquals(status, client.hearUntil("\r\n").split(" ")[1]);
        }
    }

    @Test
    void tellsTheHandlerThatItsClientHasLeft() throws Exception {
        var left = new CountDownLatch(1);
        try (TestPort port = new TestPort().with("/echo", exchange ->
                exchange.webSocket("").orElseThrow().onClose(left::countDown)).open()) {
            connect(port, "").close();
            assertTrue(left.await(20, TimeUnit.SECONDS));
        }
    }
}
