package kv.transport;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.unix.UnixChannelOption;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ConnectionProtocol;
import kv.api.spi.transport.Endpoint;
import kv.transport.netty.ConnectionMemory;
import kv.transport.netty.EventLoops;
import kv.transport.netty.NettyProtocol;
import kv.transport.netty.ReadGate;
import kv.transport.tls.ClientHandshakes;

/// One listening socket and its accepted connections. Any thread may call it.
///
/// 1. [#bind] binds the address without accepting connections.
/// 2. [#serve] accepts connections and passes them to the protocols.
/// 3. [#stopAccepting] releases the address.
/// 4. [#close] waits for the connections to end.
///
/// Protocols may serve several listeners. Their creator closes them between steps 3 and 4.
public final class Listener implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Listener.class.getName());

    private final URI url;
    private final Channel server;
    private final Closing closing;
    private final ChannelGroup connections;
    private final EventLoops loops;
    private final DetectorFactory detectors;

    /// Runs after the listening socket is closed, for example to remove the file of a Unix socket.
    @FunctionalInterface
    private interface Closing {
        void run() throws IOException;
    }

    private Listener(
            URI url, Channel server, Closing closing, ChannelGroup connections, EventLoops loops,
            DetectorFactory detectors) {
        this.url = url;
        this.server = server;
        this.closing = closing;
        this.connections = connections;
        this.loops = loops;
        this.detectors = detectors;
    }

    /// Binds the address. No connection is accepted before [#serve].
    ///
    /// @throws BindException if the address is in use or does not belong to this machine; the
    ///         message names the URL
    /// @throws IOException if the socket fails for another reason
    /// @throws IllegalArgumentException if the transport does not support the URL, or the URL
    ///         requires TLS and there are no certificates
    public static Listener bind(ListenerConfig config, EventLoops loops, MetricRegistry metrics)
            throws IOException {
        return bind(config, loops, metrics, new ConnectionMemory());
    }

    /// Like [#bind(ListenerConfig, EventLoops, MetricRegistry)], for a listener that also keeps its
    /// connections within `memory`, which other listeners may share.
    public static Listener bind(ListenerConfig config, EventLoops loops, MetricRegistry metrics,
            ConnectionMemory memory) throws IOException {
        Endpoint endpoint = config.transport().endpoint(config.url());
        if (endpoint.secure() && config.tls().isEmpty()) {
            throw new IllegalArgumentException("no certificate for " + config.url());
        }
        var connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
        var detectors = new DetectorFactory(config, metrics);
        var bootstrap = new ServerBootstrap()
                .group(loops.group())
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(
                        config.limits().unsentBytes() / 2, config.limits().unsentBytes()))
                .handler(new ConnectionLimiter(config, metrics, memory))
                .childHandler(new Intake(connections, detectors, config));
        config.transport().configure(bootstrap, loops);
        if (config.sharesPort() && endpoint.address() instanceof InetSocketAddress) {
            bootstrap.option(loops.epoll() ? UnixChannelOption.SO_REUSEPORT
                    : NioChannelOption.of(StandardSocketOptions.SO_REUSEPORT), true);
        }
        ChannelFuture bound = bootstrap.bind(config.transport().prepare(endpoint, loops))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw refusal(config.url(), bound.cause());
        }
        Channel server = bound.channel();
        try {
            URI url = config.transport().bound(endpoint, server.localAddress());
            return new Listener(url, server, () -> config.transport().released(endpoint),
                    connections, loops, detectors);
        } catch (RuntimeException e) {
            server.close().awaitUninterruptibly();
            throw e;
        }
    }

    private static IOException refusal(URI url, Throwable cause) {
        var refusal = new BindException("cannot listen on " + url + ": " + cause.getMessage());
        refusal.initCause(cause);
        return refusal;
    }

    /// The URL that was bound, with the actual port.
    public URI url() {
        return url;
    }

    /// The certificates and the failed TLS handshakes of this listener's clients.
    public ClientHandshakes handshakes() {
        return detectors.handshakes();
    }

    /// The number of open connections.
    public int connections() {
        return connections.size();
    }

    /// The number of further connections for which there are memory and file descriptors now.
    public long freeConnections() {
        ConnectionLimiter limiter = server.pipeline().get(ConnectionLimiter.class);
        return limiter == null ? 0 : limiter.freeCount(); // a closed socket has no handlers
    }

    /// Closes each new connection until [#serve] is called. Otherwise their clients wait.
    public void turnAway() {
        server.config().setAutoRead(true);
    }

    /// Starts to accept connections for these protocols. Called once.
    ///
    /// @throws IllegalArgumentException if a protocol does not implement [NettyProtocol]
    public void serve(List<? extends ConnectionProtocol> protocols) {
        List<NettyProtocol> adopting = protocols.stream()
                .map(Listener::adopting)
                .sorted(Comparator.comparingInt(ConnectionProtocol::order))
                .toList();
        adopting.forEach(protocol -> protocol.share(adopting));
        adopting.forEach(protocol -> protocol.attach(loops.group()));
        detectors.use(adopting);
        server.config().setAutoRead(true);
    }

    private static NettyProtocol adopting(ConnectionProtocol protocol) {
        if (protocol instanceof NettyProtocol adopting) {
            return adopting;
        }
        throw new IllegalArgumentException(
                "protocol " + protocol.name() + " does not support Netty");
    }

    /// Releases the address. Existing connections continue.
    public void stopAccepting() {
        if (!server.isOpen()) {
            return;
        }
        server.close().awaitUninterruptibly();
        try {
            closing.run();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot remove the files of " + url, e);
        }
    }

    /// Stops accepting, waits up to `grace` for the connections to end, then closes the rest.
    /// Connections whose protocol is not detected yet are closed immediately.
    public void close(Duration grace) {
        stopAccepting();
        connections.close(channel -> channel.pipeline().get(Detector.class) != null);
        connections.newCloseFuture().awaitUninterruptibly(grace.toMillis());
        connections.close().awaitUninterruptibly();
    }

    /// Stops accepting and closes all connections.
    @Override
    public void close() {
        close(Duration.ZERO);
    }

    /// Sets up the pipeline of each accepted channel.
    private static final class Intake extends ChannelInitializer<Channel> {

        private final ChannelGroup connections;
        private final DetectorFactory detectors;
        private final ListenerConfig config;

        Intake(ChannelGroup connections, DetectorFactory detectors, ListenerConfig config) {
            this.connections = connections;
            this.detectors = detectors;
            this.config = config;
        }

        @Override
        protected void initChannel(Channel channel) {
            if (!detectors.inUse()) {
                channel.close();
                return;
            }
            connections.add(channel);
            config.tls().ifPresent(port -> port.secure(channel, config.name(),
                    detectors.applicationProtocols(), detectors::handshakeFailed,
                    detectors.handshakes()));
            channel.pipeline().addLast(new ReadGate(), detectors.detector());
        }
    }
}
