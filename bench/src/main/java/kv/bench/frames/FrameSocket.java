package kv.bench.frames;

import com.google.protobuf.MessageLite;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersDecoder;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// A minimal HTTP/2 client (RFC 9113) on a blocking socket. It opens calls, sends requests and
/// passes received frames to a handler. Used by one thread.
///
/// Flow-control windows have the maximum size, so that only the socket limits the server. For a
/// client that never reads, they have the minimum size.
public final class FrameSocket implements AutoCloseable {

    /// Frame type of response messages.
    public static final int DATA = 0;
    /// Frame type of response headers and trailers.
    public static final int HEADERS = 1;
    /// Frame type that ends a failed stream.
    public static final int RESET = 3;
    /// Flag in the last frame of a stream.
    public static final int END_STREAM = 1;

    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GO_AWAY = 7;
    private static final int WINDOW_UPDATE = 8;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    private static final int HEADER_BYTES = 9;
    private static final int PREFIX_BYTES = 5;
    private static final int INITIAL_WINDOW_SIZE = 4;
    private static final int WINDOW = Integer.MAX_VALUE;
    private static final int USUAL_WINDOW = 65_535;
    private static final int LARGE_BUFFER = 512 << 10;
    /// A read with TLS returns one record of 16 KiB.
    private static final int SMALL_BUFFER = 64 << 10;
    private static final byte[] PREFACE =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final Socket socket;
    private final String authority;
    private final byte[] buffer;
    private final ByteBuffer in;
    private final Http2HeadersDecoder headerDecoder = new DefaultHttp2HeadersDecoder();
    private long unconfirmed;

    /// Receives frames.
    public interface FrameHandler {

        /// Handles a frame. Its body is part of an array that is valid only during the call.
        void frame(int type, int flags, int stream, ByteBuffer body) throws IOException;

        /// Handles the end of a stream with an error, in place of the stream's last frame.
        default void onFailure(int stream, String error) throws IOException {
            throw new IOException("a call has failed: " + error);
        }
    }

    private FrameSocket(Socket socket, String authority, int bufferBytes) {
        this.socket = socket;
        this.authority = authority;
        buffer = new byte[bufferBytes];
        in = ByteBuffer.wrap(buffer).limit(0);
    }

    /// Connects to a server.
    ///
    /// @param listens whether the client will read; false makes the flow-control windows small
    public static FrameSocket connect(String endpoint, boolean listens) throws IOException {
        URI uri = URI.create(endpoint);
        return start(new Socket(uri.getHost(), uri.getPort()), uri, listens, LARGE_BUFFER);
    }

    /// Connects to a server with TLS, as a client that reads.
    public static FrameSocket connect(String endpoint, SSLContext tls) throws IOException {
        URI uri = URI.create(endpoint);
        var socket = (SSLSocket) tls.getSocketFactory().createSocket(uri.getHost(), uri.getPort());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        return start(socket, uri, true, SMALL_BUFFER);
    }

    private static FrameSocket start(Socket socket, URI uri, boolean listens, int bufferBytes)
            throws IOException {
        socket.setTcpNoDelay(true);
        FrameSocket frames = new FrameSocket(socket, uri.getAuthority(), bufferBytes);
        socket.getOutputStream().write(PREFACE);
        if (listens) {
            frames.write(SETTINGS, 0, 0, ByteBuffer.allocate(6)
                    .putShort((short) INITIAL_WINDOW_SIZE).putInt(WINDOW).array());
            frames.window(0, WINDOW - USUAL_WINDOW);
        } else {
            frames.write(SETTINGS, 0, 0, new byte[0]);
        }
        return frames;
    }

    /// Opens a call.
    ///
    /// @param stream the stream's id, which must be odd and larger than all previous ones
    public void open(int stream, String path) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        // RFC 7541: ":method: POST" and ":scheme: http" are the entries 3 and 6 of the static
        // table. The other headers are literals, three of them with a name from that table.
        block.write(0x83);
        block.write(0x86);
        block.write(4);
        text(block, path);
        block.write(1);
        text(block, authority);
        block.write(0x0f);
        block.write(31 - 15);
        text(block, "application/grpc");
        block.write(0);
        text(block, "te");
        text(block, "trailers");
        write(HEADERS, END_HEADERS, stream, block.toByteArray());
    }

    private static void text(ByteArrayOutputStream block, String text) {
        block.write(text.length());
        block.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    /// Sends a message on a call.
    public void send(int stream, MessageLite message) throws IOException {
        int size = message.getSerializedSize();
        write(DATA, 0, stream, ByteBuffer.allocate(PREFIX_BYTES + size)
                .put((byte) 0).putInt(size).put(message.toByteArray()).array());
    }

    /// Ends the requests of a call.
    public void halfClose(int stream) throws IOException {
        write(DATA, END_STREAM, stream, new byte[0]);
    }

    /// Enlarges a flow-control window, so that the server may send this many more bytes.
    public void window(int stream, int bytes) throws IOException {
        write(WINDOW_UPDATE, 0, stream, ByteBuffer.allocate(4).putInt(bytes).array());
    }

    private void write(int type, int flags, int stream, byte[] body) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + body.length)
                .putInt(body.length << 8 | type).put((byte) flags).putInt(stream).put(body);
        socket.getOutputStream().write(frame.array());
    }

    /// Waits for data, reads it, and passes complete frames to the handler.
    public void read(FrameHandler handler) throws IOException {
        in.compact();
        int count = socket.getInputStream().read(buffer, in.position(), in.remaining());
        if (count < 0) {
            throw new EOFException("the server has closed the connection");
        }
        in.position(in.position() + count).flip();
        while (in.remaining() >= HEADER_BYTES) {
            int head = in.getInt(in.position());
            int length = head >>> 8;
            if (in.remaining() < HEADER_BYTES + length) {
                return;
            }
            int flags = in.get(in.position() + 4);
            int stream = in.getInt(in.position() + 5);
            ByteBuffer body = in.slice(in.position() + HEADER_BYTES, length);
            in.position(in.position() + HEADER_BYTES + length);
            take(handler, head & 0xff, flags, stream, body);
        }
    }

    private void take(FrameHandler handler, int type, int flags, int stream, ByteBuffer body)
            throws IOException {
        switch (type) {
            case DATA -> {
                confirm(body.remaining());
                handler.frame(type, flags, stream, body);
            }
            case HEADERS, RESET -> {
                Optional<String> error =
                        type == RESET ? resetError(body) : statusError(stream, body);
                if (error.isPresent()) {
                    handler.onFailure(stream, error.get());
                } else {
                    handler.frame(type, flags, stream, body);
                }
            }
            case SETTINGS, PING -> acknowledge(type, flags, body);
            case GO_AWAY -> throw new EOFException("the server has sent GOAWAY");
            default -> {
                // Window updates are ignored, because this client sends only small messages.
            }
        }
    }

    private static Optional<String> resetError(ByteBuffer body) {
        int code = body.getInt(0);
        return code == 0 ? Optional.empty() : Optional.of("reset with HTTP/2 error " + code);
    }

    private Optional<String> statusError(int stream, ByteBuffer block) throws IOException {
        try {
            Http2Headers headers =
                    headerDecoder.decodeHeaders(stream, Unpooled.wrappedBuffer(block));
            int status = headers.getInt("grpc-status", 0);
            return status == 0 ? Optional.empty()
                    : Optional.of("gRPC status " + status + ": " + headers.get("grpc-message", ""));
        } catch (Http2Exception e) {
            throw new IOException("the server has sent invalid headers", e);
        }
    }

    private void confirm(int bytes) throws IOException {
        unconfirmed += bytes;
        if (unconfirmed > WINDOW / 2) {
            window(0, (int) unconfirmed);
            unconfirmed = 0;
        }
    }

    private void acknowledge(int type, int flags, ByteBuffer body) throws IOException {
        if ((flags & ACK) == 0) {
            byte[] echo = new byte[type == PING ? body.remaining() : 0];
            body.get(echo);
            write(type, ACK, 0, echo);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
