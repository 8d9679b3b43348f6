package kv.server.port;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import kv.api.spi.http.Port;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ConnectionProtocol;
import kv.api.spi.protocol.ProtocolLimits;
import kv.member.config.RefusedStart;
import kv.net.Url;
import kv.server.plugin.PluginCatalog;
import kv.transport.ConnectionLimits;
import kv.transport.Listener;
import kv.transport.ListenerConfig;
import kv.transport.http.HttpProtocol;
import kv.transport.netty.ConnectionMemory;
import kv.transport.netty.EventLoops;
import kv.transport.netty.TcpTransport;
import kv.transport.tls.TlsPort;

/// Puts the ports of members and proxies together from plugins: the transport for the URL's scheme,
/// TLS, a limit of connections, and the protocols. A port is bound early, and served when its
/// protocols can answer.
///
/// @param owner receives the parts of each port, and closes them at shutdown
/// @param clientConnections the memory that all client ports share
public record PortAssembler(PluginCatalog plugins, EventLoops loops, MetricRegistry metrics,
        Owner owner, ConnectionMemory clientConnections) {

    private static final Duration CLOSE_GRACE_PERIOD = Duration.ofSeconds(2);
    /// The heap budgeted per client connection in a process without data. In a member,
    /// [ClientCapacity] lowers the limit as the data grows.
    private static final long CLIENT_CONNECTION_HEAP_BYTES = 32 << 10;
    /// The heap budgeted per connection on the other ports, where partly received requests are not
    /// counted in any share of the memory plan.
    private static final long OTHER_CONNECTION_HEAP_BYTES = 256 << 10;

    /// Creates an assembler with new memory for client connections.
    public PortAssembler(
            PluginCatalog plugins, EventLoops loops, MetricRegistry metrics, Owner owner) {
        this(plugins, loops, metrics, owner, new ConnectionMemory());
    }

    /// The parts of a port, in the order in which they must be closed.
    public enum PartKind {
        /// The listening socket.
        ADDRESS,
        /// A protocol, which finishes its responses.
        PROTOCOL,
        /// The connections that remain.
        CONNECTIONS
    }

    /// Receives each part as soon as it exists, so that it is closed if a later one fails.
    @FunctionalInterface
    public interface Owner {

        /// Takes a part of a port.
        void add(Port port, PartKind piece, AutoCloseable part);
    }

    /// Whether the metrics plugin serves a metrics URL with an HTTP server of its own, which
    /// responds also while the event loops are busy. That server knows only plain TCP, and IPv6
    /// only if Java does.
    public static boolean leavesToMetricsPlugin(URI url) {
        return Url.of(url).scheme().equals("http") && !TcpTransport.isIpV6HiddenFromJava();
    }

    /// Binds an address. Its connections wait for [Listener#serve].
    ///
    /// @param shared whether other processes may listen on the same TCP port
    /// @throws RefusedStart if no transport has the scheme, or too few files may be open
    /// @throws IOException if the address cannot be bound
    /// @throws IllegalArgumentException if the transport refuses the URL
    public Listener bind(Port port, URI url, Optional<TlsPort> tls, boolean shared)
            throws IOException {
        DescriptorLimit.require();
        ConnectionLimits limits =
                ConnectionLimits.standard().withMaxConnections(maxConnections(port));
        Listener listener = Listener.bind(new ListenerConfig(port.name().toLowerCase(Locale.ROOT),
                url, plugins.transport(url), limits, tls, shared), loopsOf(port), metrics,
                port == Port.CLIENT ? clientConnections : new ConnectionMemory());
        owner.add(port, PartKind.CONNECTIONS, () -> listener.close(CLOSE_GRACE_PERIOD));
        owner.add(port, PartKind.ADDRESS, listener::stopAccepting);
        return listener;
    }

    /// The number of connections that fit into the heap. The listener itself enforces the limit of
    /// file descriptors.
    private static int maxConnections(Port port) {
        long connectionBytes =
                port == Port.CLIENT ? CLIENT_CONNECTION_HEAP_BYTES : OTHER_CONNECTION_HEAP_BYTES;
        return Math.clamp(Runtime.getRuntime().maxMemory() / connectionBytes, 1, Integer.MAX_VALUE);
    }

    /// The event loops for a port. A metrics port has its own loop, so that probes get a response
    /// while clients keep the other loops busy.
    private EventLoops loopsOf(Port port) {
        if (port != Port.METRICS) {
            return loops;
        }
        EventLoops own = EventLoops.openOne("kvd-metrics");
        owner.add(port, PartKind.CONNECTIONS, own);
        return own;
    }

    /// Creates the protocols of a client port: those of all plugins, and HTTP/1.1.
    public List<ConnectionProtocol> clientProtocols(
            ProtocolLimits limits, Supplier<HttpProtocol> http) {
        List<ConnectionProtocol> protocols = new ArrayList<>();
        plugins.createProtocols(limits, protocol -> {
            owner.add(Port.CLIENT, PartKind.PROTOCOL, protocol);
            protocols.add(protocol);
        });
        protocols.addAll(httpOnly(Port.CLIENT, http.get()));
        return protocols;
    }

    /// The protocols of a port that serves nothing but HTTP/1.1.
    public List<ConnectionProtocol> httpOnly(Port port, HttpProtocol http) {
        owner.add(port, PartKind.PROTOCOL, http);
        return List.of(http);
    }
}
