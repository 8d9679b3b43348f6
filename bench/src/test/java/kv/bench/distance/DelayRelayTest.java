package kv.bench.distance;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DelayRelayTest {

    @Test
    void bytesArriveInTheirOrderAndNotBeforeHalfARoundTrip() throws IOException {
        byte[] sent = new byte[1 << 20];
        new Random(1).nextBytes(sent);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (var server = new ServerSocket(0, 1, loopback);
                var relay = new DelayRelay(
                        "http://127.0.0.1:" + server.getLocalPort(), Duration.ofMillis(200))) {
            long startNs = System.nanoTime();
            try (var client = new Socket(loopback, URI.create(relay.url()).getPort())) {
                client.getOutputStream().write(sent);
            }
            try (Socket accepted = server.accept()) {
                assertArrayEquals(sent, accepted.getInputStream().readAllBytes());
            }
            assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(100));
        }
    }
}
