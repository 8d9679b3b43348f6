package kv.plugin.protocol.http2;

import static kv.plugin.protocol.http2.Frames.EMPTY_SETTINGS;
import static kv.plugin.protocol.http2.Frames.PING;
import static kv.plugin.protocol.http2.Frames.PREFACE;
import static kv.plugin.protocol.http2.Frames.bytes;
import static kv.plugin.protocol.http2.Frames.frame;
import static kv.plugin.protocol.http2.Frames.headers;
import static kv.plugin.protocol.http2.Frames.latin;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests requests to path handlers over HTTP/2, and upgrades from HTTP/1.1.
@Timeout(30)
class WebRequestsTest {

    private static final String UPGRADE = """
            GET /version HTTP/1.1\r
            Host: x\r
            Connection: Upgrade, HTTP2-Settings\r
            Upgrade: h2c\r
            HTTP2-Settings: %s\r
            \r
            """;

    private static byte[] get(int stream, boolean end, String... more) {
        String[] all = new String[8 + more.length];
        System.arraycopy(new String[] {":method", "GET", ":scheme", "http", ":path", "/version",
            ":authority", "x"}, 0, all, 0, 8);
        System.arraycopy(more, 0, all, 8, more.length);
        return headers(stream, end, all);
    }

    @Test
    void refuseAFieldNameThatHttpDoesNotHaveAndServeTheNext() throws Exception {
        try (var server = new TestServer(); var client = RawConnection.http2(server)) {
            client.send(get(1, true, "a(b", "c")).readUntil("400 Bad Request");
            client.send(get(3, true)).readUntil("{}");
        }
    }

    /// The request body is too large. The client reads the error response only after it has sent
    /// the whole body.
    @Test
    void areNotServedInPartAfterTheirBodyWasTooLarge() throws Exception {
        try (var server = new TestServer(); var client = RawConnection.http2(server)) {
            client.send(frame(4, 0, 0, bytes("000400000000")), get(1, false),
                    frame(0, 0, 1, new byte[TestServer.MAX_BODY_BYTES + 1]),
                    frame(0, 1, 1, new byte[1]),
                    frame(8, 0, 1, bytes("00010000")));

            client.readUntil("413 Request Entity Too Large");
            assertEquals(0, server.version.requests.get());
        }
    }

    @Test
    void stayWithHttp1WhenTheSettingsOfAnUpgradeAreInvalid() throws Exception {
        try (var server = new TestServer(); var client = new RawConnection(server)) {
            // The settings in this upgrade request have an initial window of 2^32-1 bytes, which is
            // invalid.
            String answer = client.send(latin(UPGRADE.formatted("AAT_____"))).readUntil("{}");

            assertTrue(answer.startsWith("HTTP/1.1 200 OK"), answer);
        }
    }

    @Test
    void upgradeBehindARequestThatIsAnsweredLater() throws Exception {
        try (var server = new TestServer(); var client = new RawConnection(server)) {
            client.send(latin("GET /late HTTP/1.1\r\nHost: x\r\n\r\n" + UPGRADE.formatted("")));
            client.readUntil("101 Switching Protocols");

            client.send(latin(PREFACE), bytes(EMPTY_SETTINGS), bytes(PING));
            client.readUntil("\u0001\u0002\u0003\u0004\u0005\u0006\u0007\u0008");
        }
    }

    @Test
    void anUpgradedConnectionEndsWhenItsClientLeaves() throws Exception {
        try (var server = new TestServer(); var client = new RawConnection(server)) {
            client.send(latin(UPGRADE.formatted(""))).readUntil("101 Switching Protocols");
            client.send(latin(PREFACE), bytes(EMPTY_SETTINGS), bytes(PING));
            client.readUntil("\u0001\u0002\u0003\u0004\u0005\u0006\u0007\u0008");

            client.leave();
        }
    }

    @Test
    void areCancelledByAResetAndByTheEndOfTheConnection() throws Exception {
        var cancelled = new Semaphore(0);
        try (var server = new TestServer(); var client = RawConnection.http2(server)) {
            for (int stream = 1; stream <= 3; stream += 2) {
                client.send(headers(stream, true, ":method", "GET", ":scheme", "http",
                        ":path", "/never", ":authority", "x"));
                server.version.unanswered.take().onCancel(cancelled::release);
            }
            client.send(frame(3, 0, 1, bytes("00000008")));
            cancelled.acquire();
            client.leave();
            cancelled.acquire();
        }
    }
}
