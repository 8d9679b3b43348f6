package kv.bench.frames;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FrameSocketTest {

    private static final int END_STREAM_AND_HEADERS = 5;

    @Test
    void anErrorInTheTrailersFailsTheRead() {
        String trailers = header("grpc-status", "14") + header("grpc-message", "no leader");
        assertEquals("a call has failed: gRPC status 14: no leader", assertThrows(IOException.class,
                () -> receive(FrameSocket.HEADERS, END_STREAM_AND_HEADERS, trailers)).getMessage());
    }

    @Test
    void aResetFailsTheRead() {
        assertEquals("a call has failed: reset with HTTP/2 error 2", assertThrows(IOException.class,
                () -> receive(FrameSocket.RESET, 0, "\0\0\0\2")).getMessage());
    }

    @Test
    void trailersWithoutAnErrorReachTheHandler() throws IOException {
        assertEquals(List.of(FrameSocket.HEADERS),
                receive(FrameSocket.HEADERS, END_STREAM_AND_HEADERS, header("grpc-status", "0")));
    }

    /// A literal field of HPACK.
    private static String header(String name, String value) {
        return "\0" + (char) name.length() + name + (char) value.length() + value;
    }

    /// Sends one frame to a client, and returns the types of the frames that its handler gets.
    private static List<Integer> receive(int type, int flags, String body) throws IOException {
        try (var port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var client = FrameSocket.connect("http://127.0.0.1:" + port.getLocalPort(), true);
                Socket server = port.accept()) {
            server.getOutputStream().write(ByteBuffer.allocate(9 + body.length())
                    .putInt(body.length() << 8 | type).put((byte) flags).putInt(1)
                    .put(body.getBytes(StandardCharsets.US_ASCII)).array());
            List<Integer> types = new ArrayList<>();
            while (types.isEmpty()) {
                client.read((received, _, _, _) -> types.add(received));
            }
            return types;
        }
    }
}
