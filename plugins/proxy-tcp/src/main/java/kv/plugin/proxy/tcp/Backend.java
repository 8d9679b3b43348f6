package kv.plugin.proxy.tcp;

import java.io.IOException;
import java.net.Socket;
import kv.net.HostPort;
import kv.net.dns.Resolver;

/// One endpoint to which connections are forwarded. Any thread.
final class Backend {

    private static final int CONNECT_MS = 5_000;

    private final HostPort address;
    private final int priority;
    private final int weight;
    private volatile boolean active = true;

    /// @param priority endpoints with the lowest number are used first
    /// @param weight share of the connections, relative to other endpoints with the same priority;
    ///     0 if it has none
    Backend(HostPort address, int priority, int weight) {
        this.address = address;
        this.priority = priority;
        this.weight = weight;
    }

    HostPort address() {
        return address;
    }

    int priority() {
        return priority;
    }

    int weight() {
        return weight;
    }

    /// Whether the last attempt to connect succeeded.
    boolean active() {
        return active;
    }

    /// Connects to the first address of the host that responds. The result determines [#active()].
    ///
    /// @throws IOException if no address responds
    Socket connect() throws IOException {
        try {
            Socket socket = Resolver.SYSTEM.connect(address, CONNECT_MS);
            active = true;
            return socket;
        } catch (IOException e) {
            active = false;
            throw e;
        }
    }
}
