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
final class TcpRelay implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket listener = new ServerSocket(0, 0, LOOPBACK);
    private final Queue<Socket> clientSockets = new ConcurrentLinkedQueue<>();
    private final URI target;
    private volatile boolean blocked;

    TcpRelay(URI target) throws IOException {
        this.target = target;
        Thread.startVirtualThread(this::accept);
    }

    /// The relay's URL, which clients use in place of the target's URL.
    URI url() {
        return URI.create(target.getScheme() + "://127.0.0.1:" + listener.getLocalPort());
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                Socket caller = listener.accept();
                clientSockets.add(caller);
                if (blocked) {
                    caller.close();
                } else {
                    Thread.startVirtualThread(() -> forward(caller));
                }
            }
        } catch (IOException _) {
            // The relay is closed.
        }
    }

    private void forward(Socket caller) {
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
        for (int open = clientSockets.size(); open > 0; open--) {
            clientSockets.remove().close();
        }
    }

    /// Closes the open connections, and all new ones until [#unblock()].
    void block() throws IOException {
        blocked = true;
        disconnect();
    }

    void unblock() {
        blocked = false;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        disconnect();
    }
}
