package kv.fuzz.parser;

import static kv.fuzz.rig.Bytes.withMode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.Target;
import kv.fuzz.rig.Wire;

/// What a client sends on a connection of HTTP/1.1, which may change to a WebSocket or to HTTP/2.
/// No response may have the status 500 or overtake an earlier one, and no memory may leak.
public final class Http1Target implements Target {

    /// The input follows a request that is answered only when all has been sent.
    private static final int PIPELINED = 0x10;
    private static final int THEN_HALF_CLOSES = 0x20;
    private static final int THEN_IS_SILENT = 0x40;

    private static final String WATCH = "{\"create_request\":{\"key\":\"L2E=\"}}";
    private static final String PUT = "{\"key\":\"L2E=\",\"value\":\"YQ==\",\"lease\":\"7\"}";

    private final LateHandler late = new LateHandler();
    private final ClientPort port = new ClientPort(late);

    /// Keeps its first request waiting.
    private static final class LateHandler implements HttpHandler {
        private HttpExchange waiting;

        @Override
        public Set<String> prefixes() {
            return Set.of("/late");
        }

        @Override
        public void handle(HttpExchange exchange) {
            waiting = exchange;
        }
    }

    @Override
    public boolean accepts(byte[] input) {
        List<String> statuses;
        try (var wire = new Wire()) {
            int mode = Bytes.mode(input);
            if ((mode & PIPELINED) == 0) {
                port.http1().adopt(wire.channel(), wire.buffer(new byte[0]));
                wire.send(input);
            } else {
                sendBehindLateRequest(wire, input);
            }
            if ((mode & THEN_HALF_CLOSES) != 0) {
                wire.channel().pipeline()
                        .fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
            }
            if ((mode & THEN_IS_SILENT) != 0) {
                wire.channel().advanceTimeBy(1, TimeUnit.HOURS);
            }
            statuses = statuses(wire);
        }
        port.assertBudgetsReturned();
        assertFalse(statuses.contains("500"), "a response has the status 500");
        return !statuses.isEmpty() && statuses.stream().allMatch(code -> code.matches("[12].."));
    }

    private void sendBehindLateRequest(Wire wire, byte[] input) {
        port.http1().adopt(wire.channel(), wire.buffer(request("GET /late", "")));
        wire.send(input);
        assertEquals(List.of(), statuses(wire), "responses that have overtaken the first one");
        // In a task, or the channel would run other tasks in the middle of this call.
        wire.channel().eventLoop().execute(() -> late.waiting.respond(202, Map.of(), new byte[0]));
        assertTrue(statuses(wire).indexOf("202") == 0, "the first request got no response");
    }

    /// Each response begins with a write of its own.
    private static List<String> statuses(Wire wire) {
        return wire.received().stream().map(Bytes::text)
                .filter(write -> write.matches("(?s)HTTP/1\\.[01] \\d{3} .*"))
                .map(head -> head.split(" ")[1]).toList();
    }

    @Override
    public List<byte[]> seeds() {
        return List.of(
                withMode(0, request("POST /v3/kv/put", PUT, "Grpc-Timeout: 5S",
                                "Authorization: a.1", "Grpc-Metadata-A-Bin: YQ=="),
                        request("POST /v3/kv/range", "{\"key\":\"L2E=\",\"sort_order\":1}",
                                "Expect: 100-continue", "Origin: http://a")),
                withMode(PIPELINED, request("POST /v3/kv/txn", "{\"compare\":[{\"target\":\"MOD\"}]"
                        + ",\"success\":[{\"request_put\":" + PUT + "}]}", "Connection: close")),
                withMode(2 | THEN_HALF_CLOSES, Bytes.of("POST /v3/watch HTTP/1.1\r\nHost: a\r\n"
                        + "Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n"
                                .formatted(WATCH.length(), WATCH))),
                withMode(PIPELINED, request("PUT /v2/keys/e", "a".repeat(ClientPort.MAX_BODY_BYTES),
                        "Cookie: " + "a".repeat(ClientPort.MAX_HEADER_BYTES - 50))),
                withMode(THEN_IS_SILENT, request("POST /v3/maintenance/snapshot", "{}"),
                        request("POST /v3/lock/lock", "{\"name\":\"YQ==\"}")),
                withMode(0, request("PUT /v2/keys/a/%62?ttl=5&prevExist=true",
                        "value=%41+b&prevValue=c", "Authorization: Basic YTpiOmM=",
                        "Content-Type: application/x-www-form-urlencoded")),
                withMode(PIPELINED, request("DELETE /v2/keys/a?recursive=true&dir=true", ""),
                        request("POST /v2/members", "{\"peerURLs\":[\"http://a.invalid:1\"]}")),
                withMode(1, Bytes.of("GET http://a/v2/keys/a?wait=true&waitIndex=7 HTTP/1.0\n"
                        + "Connection: keep-alive\n\nOPTIONS * HTTP/1.1\r\nHost: a\r\n\r\n")),
                withMode(0, request("GET /v3/watch", "", "Upgrade: websocket",
                                "Connection: Upgrade", "Sec-WebSocket-Version: 13",
                                "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==",
                                "Sec-WebSocket-Protocol: Bearer, a.1"),
                        socketFrame(0x81, WATCH), socketFrame(0x89, "ping"),
                        socketFrame(0x01, "{\"progress_"), socketFrame(0x80, "request\":{}}"),
                        socketFrame(0x88, "\u0003\u00e8")),
                withMode(0, request("GET /v2/keys/a", "", "Upgrade: h2c",
                                "Connection: Upgrade, HTTP2-Settings", "HTTP2-Settings: AAQAAAAE"),
                        Http2Target.PREFACE, Http2Target.SETTINGS));
    }

    private static byte[] request(String line, String body, String... headers) {
        var text = new StringBuilder(line + " HTTP/1.1\r\nHost: a\r\n");
        List.of(headers).forEach(header -> text.append(header).append("\r\n"));
        if (!body.isEmpty()) {
            text.append("Content-Length: ").append(body.length()).append("\r\n");
        }
        return Bytes.of(text + "\r\n" + body);
    }

    /// The mask is zero, so that the fuzzer's changes reach the payload as they are.
    private static byte[] socketFrame(int opcode, String payload) {
        byte[] head = {(byte) opcode, (byte) (0x80 | payload.length()), 0, 0, 0, 0};
        return Bytes.join(head, Bytes.of(payload));
    }
}
