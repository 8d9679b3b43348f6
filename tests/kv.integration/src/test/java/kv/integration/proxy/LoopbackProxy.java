package kv.integration.proxy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// An HTTP proxy that leads every tunnel to one port of loopback, and every other request to a
/// second port.
final class LoopbackProxy implements AutoCloseable {

    /// The first request of each connection, with its headers.
    final List<String> requests = new CopyOnWriteArrayList<>();
    /// A request without this text gets status 407.
    volatile String requiredLogin = "";

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final int tlsPort;
    private final int plainPort;

    LoopbackProxy(int tlsPort, int plainPort) throws IOException {
        this.tlsPort = tlsPort;
        this.plainPort = plainPort;
        Thread.startVirtualThread(this::serveNext);
    }

    int port() {
        return server.getLocalPort();
    }

    private void serveNext() {
        try (Socket client = server.accept()) {
            Thread.startVirtualThread(this::serveNext);
            String head = readHead(client.getInputStream());
            requests.add(head);
            if (head.contains(requiredLogin)) {
                relay(client, head);
            } else {
                send(client, "HTTP/1.1 407 Login\r\nProxy-Authenticate: Basic realm=\"p\"\r\n"
                        + "Connection: close\r\nContent-Length: 0\r\n\r\n");
            }
        } catch (IOException _) {
            // The client or the test has ended.
        }
    }

    private void relay(Socket client, String head) throws IOException {
        boolean tunnel = head.startsWith("CONNECT");
        try (var target = new Socket(server.getInetAddress(), tunnel ? tlsPort : plainPort)) {
            if (tunnel) {
                send(client, "HTTP/1.1 200 OK\r\n\r\n");
            } else {
                send(target, head);
            }
            Thread.startVirtualThread(() -> copy(target, client));
            copy(client, target);
        }
    }

    private static String readHead(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static void send(Socket to, String text) throws IOException {
        to.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has left.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
