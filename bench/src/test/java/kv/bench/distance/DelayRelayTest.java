package kv.bench.distance;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class DelayRelayTest {

    /// The least time is half a round trip, or that of a mebibyte at the link's rate.
    @ParameterizedTest
    @CsvSource({"REGIONS, 50", "MBIT100, 83"})
    void bytesArriveInTheirOrderAndNotTooEarly(Spread spread, long leastMs) throws IOException {
        byte[] sent = new byte[1 << 20];
        new Random(1).nextBytes(sent);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (var server = new ServerSocket(0, 1, loopback);
                var relay = new DelayRelay("http://127.0.0.1:" + server.getLocalPort(), spread)) {
            long startNs = System.nanoTime();
            try (var client = new Socket(loopback, URI.create(relay.url()).getPort())) {
                client.getOutputStream().write(sent);
            }
            try (Socket accepted = server.accept()) {
                assertArrayEquals(sent, accepted.getInputStream().readAllBytes());
            }
            assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(leastMs));
            assertEquals(sent.length, relay.carriedBytes());
        }
    }
}
