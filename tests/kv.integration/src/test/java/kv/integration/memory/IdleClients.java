package kv.integration.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import kv.harness.Await;

/// TLS connections that open watch streams and then stay silent. They write HTTP/2's frames
/// themselves, because thousands of gRPC channels would cost far more. Used by one thread.
final class IdleClients implements AutoCloseable {

    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final int FRAME_HEADER_BYTES = 9;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    /// HPACK's prefix of a field that the server must add to its table.
    private static final int INDEXED_LITERAL = 0x40;
    private static final int FIRST_STREAMS = 2;
    /// A connection may use the member's reserve until it has this many streams.
    private static final int RESERVE_STREAMS = 32;

    private final URI member;
    private final ClientCertificates certificates;
    private final List<SSLSocket> sockets = new ArrayList<>();

    IdleClients(URI member, ClientCertificates certificates) {
        this.member = member;
        this.certificates = certificates;
    }

    /// Opens a connection, and waits until the member has admitted its first streams.
    void connect() throws IOException, GeneralSecurityException {
        var socket = (SSLSocket) certificates.newClient().getSocketFactory()
                .createSocket(member.getHost(), member.getPort());
        sockets.add(socket);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000 * Await.TIMEOUT_FACTOR);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);

        socket.getOutputStream().write(PREFACE.getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().write(frame(SETTINGS, 0, 0, new byte[0]));
        socket.getOutputStream().write(frame(SETTINGS, ACK, 0, new byte[0]));
        assertEquals(0, openStreams(socket, 0, FIRST_STREAMS), "refused streams");
    }

    /// Opens further streams on the oldest connections, until the member's reserve is used up too.
    void openStreamsUntilRefused() throws IOException {
        for (SSLSocket socket : sockets) {
            if (openStreams(socket, FIRST_STREAMS, RESERVE_STREAMS) > 0) {
                return;
            }
        }
        throw new AssertionError("no stream was refused");
    }

    /// Opens the streams with the numbers `from` to `to - 1`, and returns how many were refused.
    private int openStreams(SSLSocket socket, int from, int to) throws IOException {
        var out = new ByteArrayOutputStream();
        for (int i = from; i < to; i++) {
            out.write(frame(HEADERS, END_HEADERS, 2 * i + 1, watchHeaders(i == 0)));
        }
        out.write(frame(PING, 0, 0, new byte[Long.BYTES]));
        out.writeTo(socket.getOutputStream());

        var in = new DataInputStream(socket.getInputStream());
        int refusedCount = 0;
        int type;
        do {
            int lengthAndType = in.readInt();
            type = lengthAndType & 0xFF;
            in.skipNBytes(FRAME_HEADER_BYTES - Integer.BYTES + (lengthAndType >>> 8));
            if (type == RST_STREAM) {
                refusedCount++;
            }
        } while (type != PING);
        return refusedCount;
    }

    private byte[] watchHeaders(boolean indexed) {
        var block = new ByteArrayOutputStream();
        for (String field : List.of(":method POST", ":scheme https",
                ":path /etcdserverpb.Watch/Watch", ":authority " + member.getAuthority(),
                "content-type application/grpc", "te trailers")) {
            block.write(indexed ? INDEXED_LITERAL : 0);
            for (String text : field.split(" ")) {
                block.write(text.length());
                block.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
            }
        }
        return block.toByteArray();
    }

    private static byte[] frame(int type, int flags, int streamId, byte[] payload) {
        return ByteBuffer.allocate(FRAME_HEADER_BYTES + payload.length)
                .putInt(payload.length << 8 | type).put((byte) flags).putInt(streamId).put(payload)
                .array();
    }

    @Override
    public void close() throws IOException {
        for (SSLSocket socket : sockets) {
            socket.setSoTimeout(0); // with a timeout, Java waits for the server's last record
            socket.close();
        }
    }
}
