package kv.bench.contest;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/// Finds free ports of 127.0.0.1 below the ephemeral range, so that no outgoing connection takes a
/// port while its server starts or restarts. Thread-safe.
public final class LoopbackPorts {

    private static final int FIRST_PORT = 12_000;
    private static final int PORT_COUNT = 20_000;
    private static final AtomicInteger NEXT_OFFSET =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(PORT_COUNT));

    private LoopbackPorts() {
    }

    /// Returns a port that is free now. Each call returns a different port.
    public static int findFree() {
        for (int attempt = 0; attempt < PORT_COUNT; attempt++) {
            int port = FIRST_PORT + NEXT_OFFSET.getAndIncrement() % PORT_COUNT;
            try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                // The port is in use: try the next port.
            }
        }
        throw new IllegalStateException("no port of 127.0.0.1 is free");
    }
}
