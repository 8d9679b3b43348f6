package kv.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.Claim;
import kv.api.spi.protocol.ProtocolLimits;
import kv.transport.http.websocket.SocketConnection;
import kv.transport.netty.NettyProtocol;
import kv.transport.netty.ReadGate;
import kv.transport.netty.Trimming;
import kv.transport.netty.UnsentBytes;

/// HTTP/1.1 for one port: claims connections that begin like a request, and passes the requests to
/// the path handlers. It may be closed from any thread; all else runs on the channels' event loops.
///
/// The requests of a connection are served in order, one at a time. A malformed, too large or late
/// request is refused with etcd's text, and its connection is closed.
public final class HttpProtocol implements NettyProtocol {

    /// Position in the detection order. HTTP/1.1 accepts almost any first bytes, so it comes after
    /// all other protocols.
    private static final int ORDER = 1_000;

    /// Length of the longest HTTP method. If the first characters of a connection contain no space
    /// after that length, it is not HTTP.
    private static final int LONGEST_METHOD = 24;

    private final HttpConfig config;
    private final ClientMemory memory;
    private final HttpCounts counts;
    private final HttpSite site;
    private final Set<String> streamedPaths;
    private final ChannelGroup connections =
            new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private volatile boolean draining;
    private volatile Upgrade upgrade;

    /// Creates the protocol for one port.
    ///
    /// @throws IllegalArgumentException if two handlers have the same prefix; the message names
    ///         both
    public HttpProtocol(HttpConfig config, List<HttpHandler> handlers, MetricRegistry metrics) {
        this(config, handlers, metrics, ClientMemory.of(Long.MAX_VALUE));
    }

    /// Creates the protocol for a port of clients, whose requests and responses count in `memory`.
    ///
    /// @throws IllegalArgumentException if two handlers have the same prefix
    public HttpProtocol(HttpConfig config, List<HttpHandler> handlers, MetricRegistry metrics,
            ClientMemory memory) {
        this.memory = memory;
        this.config = config;
        this.counts = new HttpCounts(metrics);
        this.site = new HttpSite(config, handlers, counts, memory.responses());
        this.streamedPaths = handlers.stream().filter(StreamedHandler.class::isInstance)
                .flatMap(handler -> handler.prefixes().stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public String name() {
        return "http";
    }

    @Override
    public int order() {
        return ORDER;
    }

    @Override
    public List<String> applicationProtocols() {
        return List.of("http/1.1");
    }

    @Override
    public int neededBytes() {
        return LONGEST_METHOD + 1;
    }

    /// Checks the start of the connection: a request begins with a method (a token, RFC 9110
    /// §5.6.2) and a space.
    @Override
    public Claim claim(ByteBuffer firstBytes) {
        for (int i = firstBytes.position(); i < firstBytes.limit(); i++) {
            int length = i - firstBytes.position();
            byte c = firstBytes.get(i);
            if (c == ' ') {
                return length > 0 ? Claim.YES : Claim.NO;
            }
            if (length == LONGEST_METHOD || !isTokenChar(c)) {
                return Claim.NO;
            }
        }
        return Claim.NEED_MORE;
    }

    private static boolean isTokenChar(byte c) {
        return c >= 'A' && c <= 'Z' || c >= 'a' && c <= 'z' || c >= '0' && c <= '9'
                || "!#$%&'*+-.^_`|~".indexOf(c) >= 0;
    }

    @Override
    public void share(List<NettyProtocol> port) {
        port.stream().filter(Upgrade.class::isInstance).map(Upgrade.class::cast)
                .findFirst().ifPresent(other -> upgrade = other);
    }

    @Override
    public void adopt(Channel channel, ByteBuf firstBytes) {
        connections.add(channel);
        // A client that has shut down its sending half still expects the response.
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        var clock = new RequestClock(config, counts);
        var requests = new RequestMemory(memory, config.maxBodyBytes());
        var connection = new HttpConnection(this, clock, requests);
        var decoder = new RequestDecoder(config.maxHeaderBytes(), requests);
        channel.pipeline().addLast(
                new UnsentBytes(memory.responses()),
                clock,
                requests,
                new LineEndNormalizer(),
                connection.responseEncoder(),
                decoder,
                new BodyStream(streamedPaths),
                new StreamedRequestBody(site, requests, connection::takeRequests),
                new RequestAggregator(config.maxBodyBytes(), requests),
                connection);
        channel.pipeline().addBefore(channel.pipeline().context(decoder).name(),
                HttpConnection.DECODER_TRIMMING, new Trimming(decoder));
        ReadGate.of(channel).replay(firstBytes);
    }

    /// Closes idle connections immediately and busy ones after their response, or when the drain
    /// time is over; responses that may be idle get less. Blocks until then, so do not call it on
    /// an event loop.
    @Override
    public void close() {
        draining = true;
        connections.forEach(channel -> channel.eventLoop().execute(() -> {
            HttpConnection connection = channel.pipeline().get(HttpConnection.class);
            if (connection != null) {
                connection.drain();
            } else if (channel.pipeline().last() instanceof SocketConnection socket) {
                socket.drain();
            }
        }));
        long idleMs = Math.min(config.drainMs(), ProtocolLimits.IDLE_STOP_MS);
        connections.newCloseFuture().awaitUninterruptibly(idleMs);
        connections.forEach(channel -> channel.eventLoop().execute(() -> {
            HttpConnection connection = channel.pipeline().get(HttpConnection.class);
            if (connection == null || connection.mayIdle()) {
                channel.close();
            }
        }));
        connections.newCloseFuture().awaitUninterruptibly(config.drainMs() - idleMs);
        connections.close().awaitUninterruptibly();
    }

    /// Leaves it to another protocol to close a connection.
    void release(Channel channel) {
        connections.remove(channel);
    }

    boolean draining() {
        return draining;
    }

    /// The port's handlers and access control, which the plugins for other versions of HTTP share.
    public HttpSite site() {
        return site;
    }

    /// The protocol in the request's `Upgrade` header, if the port supports it.
    Optional<Upgrade> upgrade(HttpRequest request) {
        Upgrade other = upgrade;
        return other != null && request.headers().containsValue(
                HttpHeaderNames.UPGRADE, other.upgradeName(), true) && other.accepts(request)
                ? Optional.of(other) : Optional.empty();
    }

    HttpCounts counts() {
        return counts;
    }
}
