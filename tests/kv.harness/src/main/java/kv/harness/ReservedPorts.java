package kv.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import kv.testing.FreePorts;

/// Reserves free ports of the loopback interface. Each port is held by a socket that is bound but
/// does not listen, so the system does not give the port to another process while its server is
/// stopped. Used by one thread.
public final class ReservedPorts implements AutoCloseable {

    private final List<Socket> reserved = new ArrayList<>();

    /// Reserves one more port.
    public int reserve() throws IOException {
        Socket socket = new Socket();
        reserved.add(socket);
        return FreePorts.reserve(socket);
    }

    /// Reserves one more port, and returns its URL.
    public URI reserveUrl() throws IOException {
        return URI.create("http://127.0.0.1:" + reserve());
    }

    /// The ports that were reserved.
    public List<Integer> all() {
        return reserved.stream().map(Socket::getLocalPort).toList();
    }

    @Override
    public void close() {
        try {
            for (Socket socket : reserved) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
