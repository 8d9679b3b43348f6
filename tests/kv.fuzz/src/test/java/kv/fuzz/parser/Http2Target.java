package kv.fuzz.parser;

import static kv.fuzz.rig.Bytes.withMode;

import com.google.protobuf.ByteString;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.Target;
import kv.fuzz.rig.Wire;
import kv.plugin.protocol.http2.connection.Connection;

/// What a client sends after the preface of HTTP/2: gRPC calls, and requests for the port's routes.
/// The server's frames must be valid [Http2Responses], and no memory may leak.
public final class Http2Target implements Target {

    private static final int THEN_IS_SILENT = 0x10;
    private static final int THEN_SERVER_STOPS = 0x20;
    /// A tick is a second, and the server's limits for requests are at most a minute.
    private static final int SILENT_TICKS = 70;

    private static final int END_STREAM = 0x01;
    private static final int END_HEADERS = 0x04;
    private static final int PADDED = 0x08;
    private static final int HAS_PRIORITY = 0x20;

    static final byte[] PREFACE = Bytes.of("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    static final byte[] SETTINGS = Frame.SETTINGS.of(0, 0);

    private final ClientPort port = new ClientPort();

    /// In the order of their numbers.
    private enum Frame {
        DATA, HEADERS, PRIORITY, RST_STREAM, SETTINGS, PUSH_PROMISE, PING, GOAWAY, WINDOW_UPDATE,
        CONTINUATION;

        byte[] of(int stream, int flags, byte[]... parts) {
            byte[] payload = Bytes.join(parts);
            return ByteBuffer.allocate(9 + payload.length).putInt(payload.length << 8 | ordinal())
                    .put((byte) flags).putInt(stream).put(payload).array();
        }
    }

    @Override
    public boolean accepts(byte[] input) throws Http2Exception {
        byte[] frames;
        try (var wire = new Wire()) {
            port.http2().adopt(wire.channel(), wire.buffer(PREFACE));
            Connection connection = wire.channel().pipeline().get(Connection.class);
            wire.send(input);
            int ticks = (Bytes.mode(input) & THEN_IS_SILENT) == 0 ? 0 : SILENT_TICKS;
            for (int tick = 0; tick < ticks && wire.channel().isActive(); tick++) {
                connection.tick();
            }
            if ((Bytes.mode(input) & THEN_SERVER_STOPS) != 0 && wire.channel().isActive()) {
                connection.drain();
            }
            frames = wire.receivedBytes();
        }
        port.assertBudgetsReturned();
        return Http2Responses.check(frames);
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        ByteString key = ByteString.copyFromUtf8("/a");
        byte[] range = RangeRequest.newBuilder().setKey(key).build().toByteArray();
        byte[] watch = message(false, WatchRequest.newBuilder().setCreateRequest(
                WatchCreateRequest.newBuilder().setKey(key)).build().toByteArray());
        return List.of(
                withMode(THEN_IS_SILENT, SETTINGS,
                        Frame.HEADERS.of(1, END_HEADERS, call("KV/Put"),
                                fields("grpc-timeout", "5S", "token", "a.1", "a-bin", "YQ")),
                        Frame.DATA.of(1, END_STREAM, message(false, range)),
                        Frame.HEADERS.of(3, END_HEADERS, call("KV/Range"),
                                fields("grpc-encoding", "gzip", "grpc-accept-encoding", "gzip")),
                        Frame.DATA.of(3, END_STREAM, message(true, gzip(range)))),
                withMode(3, Frame.SETTINGS.of(0, 0, hex("000400000004000100000000000500004000")),
                        Frame.HEADERS.of(1, END_HEADERS, call("Watch/Watch")),
                        Frame.DATA.of(1, 0, watch), Frame.WINDOW_UPDATE.of(1, 0, hex("00000005")),
                        Frame.DATA.of(1, PADDED, hex("02"), watch, hex("0000")),
                        Frame.SETTINGS.of(0, 0, hex("000400010000")),
                        Frame.RST_STREAM.of(1, 0, hex("00000008")),
                        Frame.PING.of(0, 0, new byte[8]), Frame.GOAWAY.of(0, 0, new byte[8])),
                withMode(THEN_SERVER_STOPS, SETTINGS,
                        Frame.HEADERS.of(1, HAS_PRIORITY, hex("0000000010"),
                                call("Maintenance/Snapshot")),
                        Frame.CONTINUATION.of(1, END_HEADERS, fields("hasleader", "true")),
                        Frame.DATA.of(1, END_STREAM, message(false, new byte[0])),
                        Frame.PRIORITY.of(3, 0, hex("0000000101"))),
                withMode(0, SETTINGS,
                        Frame.HEADERS.of(1, END_HEADERS | END_STREAM,
                                request("GET", "/v2/keys/%61?dir=true"), fields("cookie", "a=b")),
                        Frame.HEADERS.of(3, END_HEADERS, request("POST", "/v3/watch"),
                                fields("content-length", "2", "expect", "100-continue")),
                        Frame.DATA.of(3, 0, Bytes.of("{}")),
                        Frame.HEADERS.of(3, END_HEADERS | END_STREAM, fields("trailer", "a"))));
    }

    private static byte[] call(String method) {
        return Bytes.join(request("POST", "/etcdserverpb." + method),
                fields("content-type", "application/grpc", "te", "trailers"));
    }

    private static byte[] request(String method, String path) {
        return fields(":method", method, ":scheme", "http", ":path", path, ":authority", "a");
    }

    /// Literals that enter the dynamic table (RFC 7541 §6.2.1).
    private static byte[] fields(String... namesAndValues) {
        var block = new StringBuilder();
        for (int i = 0; i < namesAndValues.length; i++) {
            block.append(i % 2 == 0 ? "\u0040" : "").append((char) namesAndValues[i].length())
                    .append(namesAndValues[i]);
        }
        return Bytes.of(block.toString());
    }

    private static byte[] message(boolean compressed, byte[] content) {
        return ByteBuffer.allocate(5 + content.length)
                .put((byte) (compressed ? 1 : 0)).putInt(content.length).put(content).array();
    }

    private static byte[] gzip(byte[] content) throws IOException {
        var compressed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(compressed)) {
            out.write(content);
        }
        return compressed.toByteArray();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
