package kv.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Forwards the TCP connections of a free loopback port to another. It does not parse the bytes, so
/// they may be TLS. Any thread.
final class Relay {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int BUFFER_BYTES = 16 << 10;

    private final URI target;
    private final ServerSocket listener;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    /// Incomplete during a stall.
    private volatile CompletableFuture<Void> flowing = CompletableFuture.completedFuture(null);
    private boolean isCut;

    Relay(URI target) {
        this.target = target;
        try {
            listener = new ServerSocket(0, 0, LOOPBACK);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot open a loopback port", e);
        }
        start(this::accept);
    }

    static void checkTarget(URI target) {
        if (!target.toString().matches("https?://(127\\.0\\.0\\.1|localhost):\\d+/?")) {
            throw new IllegalArgumentException(
                    "a link needs URLs such as http://127.0.0.1:2379, but got " + target);
        }
    }

    URI target() {
        return target;
    }

    URI url() {
        return URI.create(target.getScheme() + "://127.0.0.1:" + listener.getLocalPort());
    }

    private static void start(Runnable task) {
        Thread.ofPlatform().daemon().name("kvd-client-link").start(task);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                start(() -> connect(client));
            }
        } catch (IOException closed) {
            // The link is closed.
        }
    }

    private void connect(Socket client) {
        try (client; var server = new Socket(LOOPBACK, target.getPort())) {
            if (admit(client, server)) {
                start(() -> copy(server, client));
                copy(client, server);
            }
        } catch (IOException stopped) {
            // The member does not listen, and the client sees its connection end.
        }
    }

    private synchronized boolean admit(Socket client, Socket server) {
        return !isCut && sockets.add(client) && sockets.add(server);
    }

    private void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = 0; count >= 0; count = from.getInputStream().read(buffer)) {
                flowing.join();
                to.getOutputStream().write(buffer, 0, count);
            }
            flowing.join();
        } catch (IOException ended) {
            // One side has closed the connection.
        } finally {
            sockets.remove(to);
        }
    }

    synchronized void stall() {
        isCut = false;
        if (flowing.isDone()) {
            flowing = new CompletableFuture<>();
        }
    }

    synchronized void cut() {
        isCut = true;
        sockets.forEach(Relay::close);
        flowing.complete(null);
    }

    synchronized void heal() {
        isCut = false;
        flowing.complete(null);
    }

    void close() {
        close(listener);
        cut();
    }

    private static void close(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception alreadyBroken) {
            // Nothing is left to release.
        }
    }
}
