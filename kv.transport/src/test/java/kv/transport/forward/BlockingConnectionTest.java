package kv.transport.forward;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Arrays;
import kv.transport.netty.EventLoops;
import kv.transport.peer.client.Dialer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BlockingConnectionTest {

    private static final byte[] BYTES = {1, 2, 3, 4, 5, 6, 7};

    private final EventLoops loops = EventLoops.open(1);

    @AfterEach
    void stop() {
        loops.close();
    }

    @Test
    void receivesTheResponseAfterItHasEndedItsRequest() throws IOException {
        try (ServerSocket listener = listen(); BlockingConnection client = connect(listener)) {
            client.write(BYTES, 3);
            client.shutdownOutput();
            try (Socket server = listener.accept()) {
                assertArrayEquals(Arrays.copyOf(BYTES, 3), server.getInputStream().readAllBytes());
                server.getOutputStream().write(BYTES);
            }
            var response = new ByteArrayOutputStream();
            byte[] buffer = new byte[2];
            for (int length = client.read(buffer); length >= 0; length = client.read(buffer)) {
                response.write(buffer, 0, length);
            }
            assertArrayEquals(BYTES, response.toByteArray());
        }
    }

    @Test
    void failsIfNobodyListens() throws IOException {
        ServerSocket closed = listen();
        closed.close();
        assertThrows(IOException.class, () -> connect(closed));
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    }

    private BlockingConnection connect(ServerSocket listener) throws IOException {
        return new BlockingConnection(new Dialer(loops, 30_000),
                URI.create("http://127.0.0.1:" + listener.getLocalPort()));
    }
}
