package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import kv.harness.Await;
import kv.harness.ProcessCluster;
import kv.harness.ProcessMember;

/// Delays each byte between members by 150 ms. Unlike the delays of `PeerNetwork`, this delay is
/// constant, and bytes do not wait for the delay of earlier ones.
final class PeerLatency implements GrayFailure {

    private static final long DELAY_MS = 150;
    private static final int CHUNK_BYTES = 16 << 10;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final List<ServerSocket> listeners = new ArrayList<>();
    private volatile long delayMs;

    @Override
    public void prepare(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        for (ProcessMember member : sick) {
            var door = new ServerSocket(0, 0, LOOPBACK);
            listeners.add(door);
            member.advertise(URI.create("http://127.0.0.1:" + door.getLocalPort()));
            Thread.startVirtualThread(() -> accept(door, member.peerListenUrl().getPort()));
        }
    }

    @Override
    public void inject(ProcessCluster cluster, List<ProcessMember> sick) throws IOException {
        delayMs = DELAY_MS;
        Await.pause(DURATION.toMillis());
        for (ProcessMember member : sick) {
            long began = nowMs();
            ScenarioTrial.retry("a write arrives", () -> member.rpc().put("far", "") > 0);
            assertTrue(nowMs() - began >= 2 * DELAY_MS, "no effect: a write is too fast");
        }
        delayMs = 0;
    }

    private void accept(ServerSocket door, int port) {
        try {
            while (!door.isClosed()) {
                Socket caller = door.accept();
                Thread.startVirtualThread(() -> connect(caller, port));
            }
        } catch (IOException _) {
            // The listener is closed.
        }
    }

    private void connect(Socket caller, int port) {
        try (caller; var member = new Socket(LOOPBACK, port)) {
            Thread.startVirtualThread(() -> forwardDelayed(member, caller));
            forwardDelayed(caller, member);
        } catch (IOException _) {
            // The member does not listen yet.
        }
    }

    private void forwardDelayed(Socket from, Socket to) {
        try (to; ExecutorService way =
                Executors.newSingleThreadExecutor(Thread.ofVirtual().factory())) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[CHUNK_BYTES];
            var input = from.getInputStream();
            for (int read = input.read(buffer); read >= 0; read = input.read(buffer)) {
                byte[] piece = Arrays.copyOf(buffer, read);
                long due = nowMs() + delayMs;
                way.execute(() -> deliver(piece, due, to));
            }
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    private static void deliver(byte[] piece, long due, Socket to) {
        Await.pause(due - nowMs());
        try {
            to.getOutputStream().write(piece);
        } catch (IOException _) {
            // The thread that reads this socket notices its end too.
        }
    }

    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket door : listeners) {
            door.close();
        }
    }
}
