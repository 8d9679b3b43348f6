package kv.bench.distance;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import kv.bench.contest.LoopbackPorts;

/// Forwards TCP connections on loopback with a delay, at any bandwidth. Thread-safe.
final class DelayRelay implements AutoCloseable {

    private static final int BUFFER_BYTES = 256 << 10;

    private final ServerSocket listener =
            new ServerSocket(LoopbackPorts.findFree(), 256, InetAddress.getLoopbackAddress());
    private final URI target;
    private final long delayNs;

    /// @param bytes empty at the end of the stream
    private record Chunk(long dueNs, byte[] bytes) {
    }

    /// @param target the URL of a server on loopback
    DelayRelay(String target, Duration roundTrip) throws IOException {
        this.target = URI.create(target);
        delayNs = roundTrip.toNanos() / 2;
        start(this::accept);
    }

    /// The URL that leads to the target.
    String url() {
        return target.getScheme() + "://127.0.0.1:" + listener.getLocalPort();
    }

    private static void start(Runnable task) {
        Thread.ofPlatform().name("bench-relay").daemon().start(task);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (IOException closedOrRefused) {
                // a member that has not started yet is dialed again
            }
        }
    }

    private void connect(Socket near) throws IOException {
        try {
            var far = new Socket(InetAddress.getLoopbackAddress(), target.getPort());
            forward(near, far);
            forward(far, near);
        } catch (IOException refused) {
            near.close();
            throw refused;
        }
    }

    private void forward(Socket from, Socket to) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Chunk> link = new LinkedBlockingQueue<>();
        start(() -> receive(from, link));
        start(() -> send(link, to));
    }

    private void receive(Socket from, BlockingQueue<Chunk> link) {
        byte[] buffer = new byte[BUFFER_BYTES];
        int count = 1;
        while (count > 0) {
            try {
                count = Math.max(0, from.getInputStream().read(buffer));
            } catch (IOException cut) {
                count = 0;
            }
            link.add(new Chunk(System.nanoTime() + delayNs, Arrays.copyOf(buffer, count)));
        }
    }

    private static void send(BlockingQueue<Chunk> link, Socket to) {
        try (to) {
            for (Chunk next = link.take(); next.bytes().length > 0; next = link.take()) {
                while (next.dueNs() - System.nanoTime() > 0) {
                    LockSupport.parkNanos(next.dueNs() - System.nanoTime());
                }
                to.getOutputStream().write(next.bytes());
            }
        } catch (IOException | InterruptedException cut) {
            // closing the socket ends the other direction too
        }
    }

    /// Accepts no further connection. The open ones end with their server.
    @Override
    public void close() throws IOException {
        listener.close();
    }
}
