package kv.server.assembly;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.server.plugin.PluginCatalog;
import kv.server.port.DescriptorLimit;
import kv.server.port.TlsPorts;
import kv.transport.ConnectionLimits;
import kv.transport.Listener;
import kv.transport.ListenerConfig;
import kv.transport.netty.EventLoops;

/// Binds the configured addresses. Connections wait until a protocol serves them.
///
/// @param assembly closes the listeners
record PortBinding(ServerConfig config, PluginCatalog plugins, Assembly assembly, EventLoops loops,
        TlsPorts tls, MetricRegistry metrics) {

    private static final Duration GRACE = Duration.ofSeconds(2);

    /// The listeners for other members.
    ///
    /// @throws RefusedStart if an address cannot be used
    List<Listener> peers() {
        return bind(Part.PEER_LISTENERS, "listen-peer-urls", config.listen().peer());
    }

    /// Listeners for clients.
    ///
    /// @param flag the flag with the URLs
    /// @throws RefusedStart if an address cannot be used
    List<Listener> clients(String flag, List<URI> urls) {
        return bind(Part.CLIENT_LISTENERS, flag, urls);
    }

    /// The listener for a metrics URL with TLS. The metrics plugin binds those without.
    ///
    /// @throws RefusedStart if the address cannot be used
    Listener secureMetrics(URI url) {
        try {
            Listener bound = Listener.bind(new ListenerConfig("metrics", url,
                    plugins.transport(url), ConnectionLimits.standard(), tls.client(url, true)),
                    loops, metrics);
            assembly.add(Part.CLIENT_LISTENERS, () -> bound.close(GRACE));
            return bound;
        } catch (IOException e) {
            throw StartFailure.listening("listen-metrics-urls", url, e);
        }
    }

    private List<Listener> bind(Part part, String flag, List<URI> urls) {
        List<Listener> listeners = new ArrayList<>();
        boolean peers = part == Part.PEER_LISTENERS;
        ConnectionLimits limits = peers ? ConnectionLimits.standard()
                : ConnectionLimits.standard().withMaxConnections(DescriptorLimit.connections());
        for (URI url : urls) {
            if (!TlsPorts.secure(url) && TlsPorts.shared(url, urls)) {
                continue; // the listener of the https URL accepts plain connections too
            }
            var listener = new ListenerConfig(peers ? "peer" : "client", url,
                    plugins.transport(url), limits, peers ? tls.peer(url) : tls.client(url, false),
                    config.process().sharesPorts());
            try {
                Listener bound = Listener.bind(listener, loops, metrics);
                assembly.add(part, () -> bound.close(GRACE));
                assembly.add(peers ? Part.PEER_ADDRESSES : Part.CLIENT_ADDRESSES,
                        bound::stopAccepting);
                listeners.add(bound);
            } catch (IOException | IllegalArgumentException e) {
                throw StartFailure.listening(flag, url, e);
            }
        }
        return listeners;
    }
}
