package kv.integration.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Forwards TCP connections to a local port, and breaks them on demand. It does not parse the
/// bytes, so the connections may use TLS. Thread-safe.
final class Relay implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket door = new ServerSocket(0, 0, LOOPBACK);
    private final Queue<Socket> callers = new ConcurrentLinkedQueue<>();
    private final URI target;

    Relay(URI target) throws IOException {
        this.target = target;
        Thread.startVirtualThread(this::accept);
    }

    /// The relay's URL, which clients use in place of the target's URL.
    URI url() {
        return URI.create(target.getScheme() + "://127.0.0.1:" + door.getLocalPort());
    }

    private void accept() {
        try {
            while (!door.isClosed()) {
                Socket caller = door.accept();
                callers.add(caller);
                Thread.startVirtualThread(() -> carry(caller));
            }
        } catch (IOException _) {
            // The relay is closed.
        }
    }

    private void carry(Socket caller) {
        try (caller; var server = new Socket(LOOPBACK, target.getPort())) {
            Thread.startVirtualThread(() -> copy(server, caller));
            copy(caller, server);
        } catch (IOException _) {
            // The target does not listen yet.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    /// Closes the connections that are open now.
    void disconnect() throws IOException {
        for (int open = callers.size(); open > 0; open--) {
            callers.remove().close();
        }
    }

    @Override
    public void close() throws IOException {
        door.close();
        disconnect();
    }
}
