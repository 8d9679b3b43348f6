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

/// Forwards TCP connections on loopback with a delay and a bandwidth. Thread-safe.
final class DelayRelay implements AutoCloseable {

    /// A link queues this much. Then the sender has to wait.
    private static final long QUEUE_NS = Duration.ofMillis(100).toNanos();

    private final ServerSocket listener =
            new ServerSocket(LoopbackPorts.findFree(), 256, InetAddress.getLoopbackAddress());
    private final URI target;
    private final long delayNs;
    private final Bandwidth toTarget;
    private final Bandwidth fromTarget;

    /// @param bytes empty at the end of the stream
    private record Chunk(long dueNs, byte[] bytes) {
    }

    /// @param target the URL of a server on loopback
    DelayRelay(String target, Spread spread) throws IOException {
        this.target = URI.create(target);
        delayNs = spread.roundTrip().toNanos() / 2;
        toTarget = new Bandwidth(spread.bytesPerSecond());
        fromTarget = new Bandwidth(spread.bytesPerSecond());
        start(this::accept);
    }

    /// The URL that leads to the target.
    String url() {
        return target.getScheme() + "://127.0.0.1:" + listener.getLocalPort();
    }

    /// The bytes of both directions so far.
    long carriedBytes() {
        return toTarget.carriedBytes() + fromTarget.carriedBytes();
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
            forward(near, far, toTarget);
            forward(far, near, fromTarget);
        } catch (IOException refused) {
            near.close();
            throw refused;
        }
    }

    private void forward(Socket from, Socket to, Bandwidth bandwidth) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Chunk> link = new LinkedBlockingQueue<>();
        start(() -> receive(from, link, bandwidth));
        start(() -> send(link, to));
    }

    private void receive(Socket from, BlockingQueue<Chunk> link, Bandwidth bandwidth) {
        byte[] buffer = new byte[bandwidth.pieceBytes()];
        int count = 1;
        while (count > 0) {
            try {
                count = Math.max(0, from.getInputStream().read(buffer));
            } catch (IOException cut) {
                count = 0;
            }
            long leftNs = bandwidth.carry(count);
            link.add(new Chunk(leftNs + delayNs, Arrays.copyOf(buffer, count)));
            waitUntil(leftNs - QUEUE_NS);
        }
    }

    private static void waitUntil(long dueNs) {
        while (dueNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNs - System.nanoTime());
        }
    }

    private static void send(BlockingQueue<Chunk> link, Socket to) {
        try (to) {
            for (Chunk next = link.take(); next.bytes().length > 0; next = link.take()) {
                waitUntil(next.dueNs());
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
