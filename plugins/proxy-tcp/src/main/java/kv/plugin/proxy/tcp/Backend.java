package kv.plugin.proxy.tcp;

import java.io.IOException;
import java.time.Duration;
import kv.api.spi.program.RemotePort;
import kv.api.spi.program.RemotePort.Connection;
import kv.net.HostPort;
import kv.net.dns.Resolver;

/// One endpoint to which connections are forwarded. Any thread.
final class Backend {

    private static final Duration CONNECT = Duration.ofSeconds(5);

    private final String address;
    private final RemotePort port;
    private final int priority;
    private final int weight;
    private volatile boolean active = true;

    /// @param priority endpoints with the lowest number are used first
    /// @param weight share of the connections, relative to other endpoints with the same priority;
    ///     0 if it has none
    Backend(HostPort address, int priority, int weight) {
        this(address.toString(), timeout -> TcpConnection.of(Resolver.SYSTEM.connect(
                address, Math.toIntExact(timeout.toMillis()))), priority, weight);
    }

    /// @param address `host:port`, or the URL of another transport
    Backend(String address, RemotePort port, int priority, int weight) {
        this.address = address;
        this.port = port;
        this.priority = priority;
        this.weight = weight;
    }

    String address() {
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
    Connection connect() throws IOException {
        try {
            Connection connection = port.connect(CONNECT);
            active = true;
            return connection;
        } catch (IOException e) {
            active = false;
            throw e;
        }
    }
}
