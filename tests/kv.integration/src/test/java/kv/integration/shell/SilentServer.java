package kv.integration.shell;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/// A server that accepts a client and never responds. Used by one thread.
final class SilentServer implements AutoCloseable {

    private final ServerSocketChannel server = ServerSocketChannel.open();
    private SocketChannel client;

    SilentServer() throws IOException {
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .configureBlocking(false);
    }

    /// Whether a member has opened its port, which happens before the member can respond.
    static boolean isListening(URI url) throws IOException {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), url.getPort())) {
            return true;
        } catch (ConnectException _) {
            return false;
        }
    }

    String endpoint() {
        return "127.0.0.1:" + server.socket().getLocalPort();
    }

    /// Whether a client has connected.
    boolean hasClient() throws IOException {
        if (client == null) {
            client = server.accept();
        }
        return client != null;
    }

    @Override
    public void close() throws IOException {
        try (ServerSocketChannel _ = server; SocketChannel _ = client) {
            // The statement only closes both channels.
        }
    }
}
