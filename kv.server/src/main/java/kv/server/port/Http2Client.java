package kv.server.port;

import com.google.protobuf.MessageLite;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/// A minimal gRPC client for a few short calls, one at a time. It implements only the necessary
/// parts of HTTP/2 (RFC 9113): no header compression, and no flow control, because so little data
/// is sent that the initial windows suffice. Confined to one thread.
final class Http2Client implements AutoCloseable {

    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int FRAME_HEAD_BYTES = 9;
    private static final int MESSAGE_HEAD_BYTES = 5;
    private static final int MAX_FRAME_BYTES = 1 << 14;
    private static final int CANCEL = 8;

    private final SocketChannel socket;
    private final ByteBuffer head = ByteBuffer.allocate(FRAME_HEAD_BYTES);
    private final ByteBuffer payload = ByteBuffer.allocate(MAX_FRAME_BYTES);
    private int stream = -1;

    /// @param socket a connected socket, which the client closes
    Http2Client(SocketChannel socket) throws IOException {
        this.socket = socket;
        socket.write(ByteBuffer.wrap(PREFACE.getBytes(StandardCharsets.US_ASCII)));
        write(SETTINGS, 0, 0, new byte[0]);
    }

    /// Makes a unary call and waits until it succeeds or fails.
    ///
    /// @param method such as `etcdserverpb.KV/Range`
    void call(String method, MessageLite request) throws IOException {
        open(method, request, END_STREAM);
        await(false);
    }

    /// Opens a stream, waits for the first response and cancels the stream.
    void firstAnswer(String method, MessageLite request) throws IOException {
        open(method, request, 0);
        await(true);
        write(RST_STREAM, 0, stream, new byte[] {0, 0, 0, CANCEL});
    }

    private void open(String method, MessageLite request, int flags) throws IOException {
        stream += 2;
        var fields = new ByteArrayOutputStream();
        field(fields, ":method", "POST");
        field(fields, ":scheme", "http");
        field(fields, ":path", "/" + method);
        field(fields, ":authority", "localhost");
        field(fields, "content-type", "application/grpc");
        field(fields, "te", "trailers");
        write(HEADERS, END_HEADERS, stream, fields.toByteArray());
        byte[] message = request.toByteArray();
        write(DATA, flags, stream, ByteBuffer.allocate(MESSAGE_HEAD_BYTES + message.length)
                .put((byte) 0).putInt(message.length).put(message).array());
    }

    /// Encodes a literal header field without indexing (RFC 7541, 6.2.2). Names and values must be
    /// shorter than 127 bytes.
    private static void field(ByteArrayOutputStream fields, String name, String value) {
        fields.write(0);
        fields.write(name.length());
        fields.writeBytes(name.getBytes(StandardCharsets.US_ASCII));
        fields.write(value.length());
        fields.writeBytes(value.getBytes(StandardCharsets.US_ASCII));
    }

    private void write(int type, int flags, int id, byte[] content) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(FRAME_HEAD_BYTES + content.length)
                .put((byte) (content.length >> 16)).putShort((short) content.length)
                .put((byte) type).put((byte) flags).putInt(id).put(content).flip();
        while (frame.hasRemaining()) {
            socket.write(frame);
        }
    }

    /// Reads frames until the stream ends or, if `message` is set, until its first DATA frame.
    private void await(boolean message) throws IOException {
        while (true) {
            read(head.clear());
            int length = (head.get(0) & 0xFF) << 16 | head.getShort(1) & 0xFFFF;
            int type = head.get(3);
            boolean ends = type == RST_STREAM
                    || (type == DATA || type == HEADERS) && (head.get(4) & END_STREAM) != 0;
            boolean ours = head.getInt(5) == stream;
            if (length > MAX_FRAME_BYTES) {
                throw new IOException("frame of " + length + " bytes");
            }
            read(payload.clear().limit(length));
            if (ours && (ends || message && type == DATA)) {
                return;
            }
        }
    }

    private void read(ByteBuffer target) throws IOException {
        while (target.hasRemaining()) {
            if (socket.read(target) < 0) {
                throw new EOFException("the server closed the connection");
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
