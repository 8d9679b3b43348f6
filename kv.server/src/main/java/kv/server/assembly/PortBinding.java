package kv.server.assembly;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.spi.http.Port;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.server.plugin.PluginCatalog;
import kv.server.port.PortAssembler;
import kv.server.port.TlsPorts;
import kv.transport.Listener;
import kv.transport.netty.EventLoops;
import kv.transport.tls.TlsPort;

/// Binds the addresses in a server's configuration. Connections wait until a protocol serves them.
record PortBinding(ServerConfig config, TlsPorts tls, PortAssembler assembler) {

    /// @param assembly closes the parts of the ports
    PortBinding(ServerConfig config, PluginCatalog plugins, Assembly assembly, EventLoops loops,
            TlsPorts tls, MetricRegistry metrics) {
        this(config, tls, new PortAssembler(plugins, loops, metrics,
                (port, piece, part) -> assembly.add(part(port, piece), part)));
    }

    /// Returns a binding whose connections belong to other event loops.
    PortBinding on(EventLoops loops) {
        return new PortBinding(config, tls, new PortAssembler(assembler.plugins(), loops,
                assembler.metrics(), assembler.owner(), assembler.clientConnections()));
    }

    private static Part part(Port port, PortAssembler.PartKind piece) {
        boolean peer = port == Port.PEER;
        return switch (piece) {
            case ADDRESS -> peer ? Part.PEER_ADDRESSES : Part.CLIENT_ADDRESSES;
            case PROTOCOL -> peer ? Part.PEER_PROTOCOLS : Part.CLIENT_PROTOCOLS;
            case CONNECTIONS -> peer ? Part.PEER_LISTENERS : Part.CLIENT_LISTENERS;
        };
    }

    /// The listeners for other members.
    ///
    /// @throws RefusedStart if an address cannot be used
    List<Listener> peers() {
        return distinct(config.listen().peer())
                .map(url -> bind(Port.PEER, "listen-peer-urls", url, tls.peer(url))).toList();
    }

    /// Listeners for clients.
    ///
    /// @param flag the flag with the URLs
    /// @throws RefusedStart if an address cannot be used
    List<Listener> clients(String flag, List<URI> urls) {
        return distinct(urls)
                .map(url -> bind(Port.CLIENT, flag, url, tls.client(url, false))).toList();
    }

    /// The listener for a metrics URL that the metrics plugin does not bind itself.
    ///
    /// @throws RefusedStart if the address cannot be used
    Listener metrics(URI url) {
        return bind(Port.METRICS, "listen-metrics-urls", url, tls.client(url, true));
    }

    /// Leaves out a plain URL if the listener of a URL with TLS accepts its connections too.
    private static Stream<URI> distinct(List<URI> urls) {
        return urls.stream().filter(url -> TlsPorts.secure(url) || !TlsPorts.shared(url, urls));
    }

    private Listener bind(Port port, String flag, URI url, Optional<TlsPort> security) {
        try {
            return assembler.bind(
                    port, url, security, port != Port.METRICS && config.process().sharesPorts());
        } catch (IOException | IllegalArgumentException e) {
            throw StartFailure.listening(flag, url, e);
        }
    }
}
