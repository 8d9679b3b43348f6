package kv.integration.memory;

import java.nio.charset.StandardCharsets;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The sorts of input that a client can make a member hold. Each is what one connection sends,
/// with one character for each byte. The client reads nothing, and stays connected.
enum HeldInput {
    H2_FIELD_OF_A_FINISHED_CALL(_ -> http2(range(1, field("a", large())), range(3, ""))),
    H2_FIELD_OF_A_MALFORMED_CALL(_ -> http2(range(1, field("A", large())))),
    H2_TRAILERS(_ -> http2(watch(1, ""), headers(1, 1, field("a", large())))),
    H2_AUTHORITY(_ -> http2(watch(1, field(":authority", large())))),
    H2_SMALL_FIELDS(_ -> http2(streams(2, id -> watch(id, field("a", "b").repeat(900))))),
    H2_MIDDLING_FIELDS(_ -> http2(streams(32, id -> watch(id, field("a", "b".repeat(3500)))))),
    H2_CLIENT_VERSION(client -> client >= 200 ? http2() : http2(
            range(1, field("client-api-version", client + "v".repeat(1_000_000))))),
    H2_FULL_TABLE(_ -> http2(range(1, "@\1a\1b".repeat(120)), watch(3, ""), watch(5, ""))),
    H2_INCOMPLETE_BLOCK(_ -> http2(frame(1, 0, 1, "\0".repeat(16_000)),
            frame(9, 0, 1, "\0".repeat(16_000)).repeat(6))),
    H2_INCOMPLETE_FRAME(_ -> http2(ignoredFrames(), frame(0x77, 0, 0, "ab").substring(0, 10))),
    H2_INCOMPLETE_MESSAGES(_ -> http2(streams(32,
            id -> watch(id, "") + frame(0, 0, id, "\0" + number(4096, 4) + "a".repeat(4000))))),
    /// The request consists of tiny groups, and its call waits for the end of the stream.
    H2_UNKNOWN_FIELDS(_ -> http2(call(1, "KV/RangeStream", ""),
            frame(0, 0, 1, "\0" + number(1900, 4) + "{\b\1|".repeat(475)))),
    H2_UNREAD_PAGES(_ -> http2(frame(4, 0, 0, "\0\4\0\0\0\0"),
            streams(2, id -> headers(id, 1, "\202\206" + field(":path", "/metrics"))))),
    H1_FIELD_OF_A_FINISHED_REQUEST(_ -> get("/version", "A: " + large() + "\r\n")),
    H1_BYTE_AFTER_A_LARGE_REQUEST(_ -> post("/version", large()) + "G"),
    H1_FIELD_OF_A_WATCH(_ -> request("POST /v3/watch", "A: " + large() + "\r\n", watchJson())),
    H1_MIDDLING_FIELD(_ -> request("POST /v3/watch", "A: " + "a".repeat(3900) + "\r\n"
            + "a:\r\n".repeat(55), watchJson())),
    H1_SMALL_FIELDS(_ -> "GET / HTTP/1.1\r\n" + "a:\r\n".repeat(900)),
    H1_QUERY(_ -> post("/v3/watch?" + "a&b&c&d=&".repeat(250), watchJson())),
    H1_TRAILERS(_ -> "POST / HTTP/1.1\r\nHost: [::1]\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n"
            + "a:\r\n".repeat(900)),
    H1_PIPELINE(_ -> post("/v3/watch", watchJson()) + get("/", "").repeat(2000)),
    H1_PIPELINE_AFTER_A_LARGE_REQUEST(_ -> post("/version", large())
            + post("/v3/watch", watchJson()) + get("/", "").repeat(2000)),
    H1_WAITING_BODY(_ -> post("/v3/kv/put", large() + large()).substring(0, 100_000)),
    H1_UNREAD_PAGES(_ -> get("/metrics", "").repeat(2)),
    WEB_SOCKET_FIRST_MESSAGE(_ -> webSocket("") + message(0x81, watchJson() + " ".repeat(60_000))),
    WEB_SOCKET_HANDSHAKE(_ -> webSocket("a:\r\n".repeat(900))),
    WEB_SOCKET_FRAGMENTS(_ -> webSocket("") + message(1, " ") + message(0, " ").repeat(500)),
    METRICS_UNREAD_PAGES(_ -> get("/metrics", "A: " + "a".repeat(60_000) + "\r\n").repeat(20)),
    CONSOLE_SMALL_FIELDS(_ -> "GET / HTTP/1.1\r\nHost: localhost\r\n" + "a:b\r\n".repeat(12_000));

    private static final int FRAME_BYTES = 16_384;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final IntFunction<String> text;

    HeldInput(IntFunction<String> text) {
        this.text = text;
    }

    /// @param client the number of the connection
    byte[] bytes(int client) {
        return text.apply(client).getBytes(StandardCharsets.ISO_8859_1);
    }

    /// Thousands of these are several times the heap.
    private static String large() {
        return "a".repeat(100_000);
    }

    static String http2(String... frames) {
        return "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(4, 0, 0, "") + String.join("", frames);
    }

    /// Frames of an unknown type, after which the member reads into its largest buffers.
    static String ignoredFrames() {
        return frame(0x77, 0, 0, "a".repeat(FRAME_BYTES)).repeat(7);
    }

    private static String streams(int count, IntFunction<String> frames) {
        return IntStream.range(0, count).mapToObj(i -> frames.apply(2 * i + 1))
                .collect(Collectors.joining());
    }

    private static String range(int id, String fields) {
        return call(id, "KV/Range", fields) + frame(0, 1, id, "\0\0\0\0\3\n\1k");
    }

    private static String watch(int id, String fields) {
        return call(id, "Watch/Watch", fields);
    }

    private static String call(int id, String method, String fields) {
        return headers(id, 0, "\203\206" + field(":path", "/etcdserverpb." + method) + fields
                + field("content-type", "application/grpc"));
    }

    private static String headers(int id, int flags, String block) {
        var frames = new StringBuilder();
        for (int at = 0; at < block.length(); at += FRAME_BYTES) {
            int end = Math.min(at + FRAME_BYTES, block.length());
            int last = end == block.length() ? 4 : 0;
            frames.append(at == 0 ? frame(1, flags | last, id, block.substring(at, end))
                    : frame(9, last, id, block.substring(at, end)));
        }
        return frames.toString();
    }

    /// A literal field of HPACK that is not added to the table.
    private static String field(String name, String value) {
        var length = new StringBuilder().append((char) Math.min(value.length(), 127));
        for (int rest = value.length() - 127; rest >= 0; rest = rest < 128 ? -1 : rest >> 7) {
            length.append((char) (rest < 128 ? rest : rest & 127 | 128));
        }
        return "\0" + (char) name.length() + name + length + value;
    }

    private static String frame(int type, int flags, int id, String payload) {
        return number(payload.length(), 3) + (char) type + (char) flags + number(id, 4) + payload;
    }

    private static String number(int value, int bytes) {
        return bytes == 0 ? "" : number(value >> 8, bytes - 1) + (char) (value & 0xFF);
    }

    private static String get(String target, String fields) {
        return "GET " + target + " HTTP/1.1\r\nHost: [::1]\r\n" + fields + "\r\n";
    }

    private static String post(String target, String body) {
        return request("POST " + target, "", body);
    }

    private static String request(String line, String fields, String body) {
        return line + " HTTP/1.1\r\nHost: [::1]\r\n" + fields + "Content-Length: " + body.length()
                + "\r\n\r\n" + body;
    }

    private static String watchJson() {
        return "{\"create_request\":{\"key\":\"aw==\"}}";
    }

    private static String webSocket(String fields) {
        return get("/v3/watch", fields + "Connection: Upgrade\r\nUpgrade: websocket\r\n"
                + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: a\r\n");
    }

    /// A frame of a WebSocket, with a mask of zeros.
    private static String message(int first, String payload) {
        String length = payload.length() < 126
                ? number(128 | payload.length(), 1) : "\376" + number(payload.length(), 2);
        return (char) first + length + "\0\0\0\0" + payload;
    }
}
