package kv.transport.tls;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.transport.Endpoint;
import kv.net.IpAddresses;
import kv.net.Url;
import kv.transport.TestPort;
import kv.transport.http.ChannelExchange;
import kv.transport.netty.EventLoops;
import kv.transport.netty.NettyTransport;
import kv.transport.netty.TcpTransport;
import kv.transport.netty.Transports;
import kv.transport.peer.client.Dialer;

/// Sends a request to a port as a member does, and finds out which TLS library each side uses.
public final class MemberCall extends SimpleChannelInboundHandler<FullHttpResponse> {

    /// The outcome if both sides use BoringSSL.
    public static final String BOTH_BORINGSSL = "boringssl to boringssl";

    private final CompletableFuture<String> outcome = new CompletableFuture<>();

    private MemberCall() {
    }

    /// Whether the build has BoringSSL for this platform. BoringSSL itself is not queried, so that
    /// the tests fail if it does not load.
    public static boolean hasLibrary() {
        return Epoll.isAvailable();
    }

    /// Opens a test port that responds with the name of the TLS library that it uses.
    public static TestPort port(TlsPort tls) throws IOException {
        return new TestPort().at("https://127.0.0.1:0").with(tls)
                .with("/hi", TestPort.says("hello")).with("/tls", MemberCall::respondWithProvider)
                .open();
    }

    private static void respondWithProvider(HttpExchange exchange) {
        Channel channel = ((ChannelExchange) exchange).takeOver(200, Map.of());
        channel.writeAndFlush(new DefaultLastHttpContent(
                Unpooled.copiedBuffer(provider(channel), StandardCharsets.UTF_8)));
    }

    static String provider(Channel channel) {
        return channel.pipeline().get(SslHandler.class).engine()
                instanceof ReferenceCountedOpenSslEngine ? "boringssl" : "java";
    }

    /// Creates a dialer that connects to the loopback address, whatever host the URL names.
    static Dialer dialer(TlsContext client) {
        return new Dialer(TestPort.LOOPS, 60_000, () -> client)
                .over(Transports.of(List.of(new Loopback())));
    }

    /// Makes a request on a new connection.
    ///
    /// @return such as `java to boringssl`; fails if one side refuses the other
    public static CompletableFuture<String> ask(TestPort port, TlsContext client, String host) {
        var call = new MemberCall();
        String authority = (host.contains(":") ? "[" + host + "]" : host) + ":"
                + port.url().getPort();
        return dialer(client).dial(URI.create("https://" + authority), new HttpClientCodec(),
                new HttpObjectAggregator(1024), call).thenCompose(channel -> {
                    var get = new DefaultFullHttpRequest(
                            HttpVersion.HTTP_1_1, HttpMethod.GET, "/tls");
                    get.headers().set("Host", "h");
                    channel.writeAndFlush(get);
                    return call.outcome;
                });
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, FullHttpResponse response) {
        outcome.complete(provider(ctx.channel()) + " to "
                + response.content().toString(StandardCharsets.UTF_8));
        ctx.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        outcome.completeExceptionally(new IOException("closed"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        outcome.completeExceptionally(cause);
        ctx.close();
    }

    private static final class Loopback implements NettyTransport {

        private final TcpTransport tcp = new TcpTransport();

        @Override
        public Set<String> schemes() {
            return Set.of("https");
        }

        @Override
        public Endpoint endpoint(URI url) {
            return new Endpoint(url, new InetSocketAddress(IpAddresses.literal("127.0.0.1"),
                    Url.of(url).address().port()), true);
        }

        @Override
        public void configure(ServerBootstrap bootstrap, EventLoops loops) {
            // never bound
        }

        @Override
        public URI bound(Endpoint endpoint, SocketAddress address) {
            return endpoint.url();
        }

        @Override
        public Channel newChannel(EventLoops loops) {
            return tcp.newChannel(loops);
        }
    }
}
