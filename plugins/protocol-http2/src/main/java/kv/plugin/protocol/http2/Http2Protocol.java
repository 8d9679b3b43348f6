package kv.plugin.protocol.http2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.Claim;
import kv.api.spi.protocol.ProtocolLimits;
import kv.plugin.protocol.http2.connection.Connection;
import kv.plugin.protocol.http2.connection.Counts;
import kv.plugin.protocol.http2.connection.Limits;
import kv.plugin.protocol.http2.connection.Stream;
import kv.plugin.protocol.http2.grpc.GrpcCalls;
import kv.plugin.protocol.http2.header.RequestHead;
import kv.plugin.protocol.http2.web.WebStream;
import kv.transport.http.HttpProtocol;
import kv.transport.http.HttpSite;
import kv.transport.http.Upgrade;
import kv.transport.netty.NettyProtocol;
import kv.transport.netty.ReadGate;
import kv.transport.tls.TlsConnections;

/// HTTP/2 for one port: claims connections that begin with its preface (RFC 9113 §3.4), and passes
/// each request to gRPC or to the port's HTTP handlers. Thread-safe.
final class Http2Protocol implements NettyProtocol, Upgrade {

    private static final byte[] PREFACE =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int ORDER = 100;

    private final GrpcCalls calls;
    private final long stopMs;
    private final Connection.Port port;
    private final ChannelGroup connections =
            new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private ScheduledFuture<?> ticks;
    private volatile boolean closed;
    private volatile HttpSite site;

    Http2Protocol(Services services, ProtocolLimits limits, MetricRegistry metrics,
            ClientMemory memory) {
        stopMs = limits.stopMs();
        calls = new GrpcCalls(services,
                limits.maxRequestBytes() + ProtocolLimits.GRPC_OVERHEAD_BYTES, metrics);
        port = new Connection.Port(
                new Limits(limits.maxConcurrentStreams(), limits.keepAliveMinMs(),
                        limits.keepAliveIntervalMs(), limits.keepAliveTimeoutMs(), memory),
                this::open, new Counts(metrics));
    }

    /// Creates the stream for a request. If the port has no HTTP handlers, gRPC also gets the
    /// requests that are not gRPC calls and refuses them, as etcd's gRPC port does.
    private Stream open(RequestHead head, Connection connection) {
        HttpSite handlers = site;
        return handlers == null || GrpcCalls.isGrpc(head)
                ? calls.open(head, connection) : new WebStream(
                        connection, head, handlers.on(connection.channel()));
    }

    @Override
    public void share(List<NettyProtocol> port) {
        port.stream().filter(HttpProtocol.class::isInstance).map(HttpProtocol.class::cast)
                .findFirst().ifPresent(http -> site = http.site());
    }

    @Override
    public String name() {
        return "http2";
    }

    @Override
    public int order() {
        return ORDER;
    }

    @Override
    public List<String> applicationProtocols() {
        return List.of("h2");
    }

    @Override
    public int neededBytes() {
        return PREFACE.length;
    }

    @Override
    public Claim claim(ByteBuffer firstBytes) {
        int seen = Math.min(firstBytes.remaining(), PREFACE.length);
        ByteBuffer expected = ByteBuffer.wrap(PREFACE, 0, seen);
        if (!firstBytes.slice(firstBytes.position(), seen).equals(expected)) {
            return Claim.NO;
        }
        return seen == PREFACE.length ? Claim.YES : Claim.NEED_MORE;
    }

    @Override
    public synchronized void attach(EventLoopGroup loops) {
        if (ticks == null) {
            EventExecutor any = loops.next();
            ticks = any.scheduleAtFixedRate(this::tick, 1, 1, TimeUnit.SECONDS);
        }
    }

    private void tick() {
        each(Connection::tick);
    }

    private void each(Consumer<Connection> action) {
        connections.forEach(channel -> channel.eventLoop().execute(() -> {
            Connection connection = channel.pipeline().get(Connection.class);
            if (connection != null) {
                action.accept(connection);
            }
        }));
    }

    @Override
    public void adopt(Channel channel, ByteBuf firstBytes) {
        if (closed) {
            firstBytes.release();
            channel.close();
            return;
        }
        connections.add(channel);
        channel.pipeline().addLast(connection(channel));
        ReadGate.of(channel).replay(firstBytes);
    }

    /// On a TLS port that also serves HTTP, etcd uses Go's HTTP server, which permits any pings.
    private Connection connection(Channel channel) {
        boolean anyPings = site != null && TlsConnections.secure(channel);
        return new Connection(anyPings
                ? new Connection.Port(port.limits().withAnyPings(), port.streams(), port.counts(),
                        port.openStreams(), port.wideWindows())
                : port, channel);
    }

    @Override
    public String upgradeName() {
        return "h2c";
    }

    @Override
    public boolean accepts(HttpRequest request) {
        return !closed && UpgradeRequest.accepts(request);
    }

    @Override
    public void upgrade(Channel channel, HttpRequest request) {
        connections.add(channel);
        var connection = connection(channel);
        channel.pipeline().addLast(connection);
        connection.upgraded(
                UpgradeRequest.settings(request), UpgradeRequest.fields(request));
    }

    /// Sends GOAWAY on every connection, waits for running calls, but not for watches and other
    /// idle ones, then closes the connections. Clients see the end of an open stream as
    /// `Unavailable` and try another member.
    @Override
    public void close() {
        closed = true;
        synchronized (this) {
            if (ticks != null) {
                ticks.cancel(false);
            }
        }
        each(Connection::drain);
        long idleMs = Math.min(stopMs, ProtocolLimits.IDLE_STOP_MS);
        connections.newCloseFuture().awaitUninterruptibly(idleMs);
        each(Connection::hurry);
        connections.newCloseFuture().awaitUninterruptibly(stopMs - idleMs);
        connections.close().awaitUninterruptibly();
    }
}
