package kv.server.port;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.InternalLimits;
import kv.member.cluster.peer.Network;
import kv.member.config.ServerConfig;
import kv.store.memory.MemoryPlan;
import kv.transport.netty.EventLoops;
import kv.transport.peer.PeerEvents;
import kv.transport.peer.PeerIdentity;
import kv.transport.peer.PeerLinks;
import kv.transport.peer.client.Dialer;
import kv.transport.peer.client.PeerAnswer;
import kv.transport.peer.client.PeerClient;
import kv.transport.peer.client.PeerRequest;
import kv.transport.peer.link.NettyPeerLinks;

/// Connections to other members, on one event loop.
public final class NettyNetwork implements Network {

    private static final int DIAL_BASE_MS = 1_000;

    private final EventLoops loops;
    private final MetricRegistry metrics;
    private final Dialer dialer;
    private final PeerClient client;
    private final long linkBytes;
    private NettyPeerLinks opened;

    /// @param loops a single loop, which also serves the peer port
    /// @param dialer opens the connections; see [#dialer]
    public NettyNetwork(EventLoops loops, MetricRegistry metrics, MemoryPlan plan, Dialer dialer) {
        this.linkBytes = InternalLimits.linkBytes(plan);
        this.loops = loops;
        this.metrics = metrics;
        this.dialer = dialer;
        this.client = new PeerClient(dialer);
    }

    /// Creates the dialer for the peer ports of other members.
    ///
    /// @param electionMs the election timeout; connecting may take this long plus one second
    public static Dialer dialer(
            ServerConfig config, EventLoops loops, TlsPorts tls, long electionMs) {
        Dialer any = new Dialer(loops, DIAL_BASE_MS + (int) electionMs, tls::toPeers)
                .throughSystemProxies();
        return config.process().localAddress().map(any::from).orElse(any);
    }

    @Override
    public Optional<ScheduledExecutorService> thread() {
        return Optional.of(loops.group().next());
    }

    @Override
    public boolean dials(String scheme) {
        return dialer.dials(scheme);
    }

    @Override
    public PeerLinks links(PeerIdentity self, PeerEvents events) {
        opened = new NettyPeerLinks(self, loops, client, events, metrics, linkBytes);
        return opened;
    }

    @Override
    public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
        return client.ask(request);
    }

    /// The HTTP handlers that the peer port must serve for incoming links.
    public List<HttpHandler> handlers() {
        return opened.handlers();
    }
}
