package kv.transport.forward;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AttributeKey;
import java.net.URI;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import kv.transport.http.ForwardableExchange;
import kv.transport.peer.client.Dialer;

/// Forwards HTTP requests to other servers. A connection is reused for only 30 seconds after it was
/// opened, so that renewed certificates and changed addresses take effect. All connections end with
/// the dialer's event loops. Any thread; never blocks.
public final class HttpForwarder {

    private static final long CONNECTION_LIFETIME_MS = 30_000;
    private static final AttributeKey<Boolean> RETIRED = AttributeKey.valueOf("kvd-retired");
    private static final Set<String> RETRYABLE_METHODS = Set.of("GET", "HEAD");

    private final Dialer dialer;
    private final Map<URI, Deque<Channel>> idleChannels = new ConcurrentHashMap<>();

    public HttpForwarder(Dialer dialer) {
        this.dialer = dialer;
    }

    /// Sends the request of an exchange to a server, and responds with what the server responds.
    ///
    /// @param headers replace those of the request with the same names
    /// @return completes with the HTTP status when the response begins. If it fails, the exchange
    ///     has no response yet. It is canceled if the client disconnects. The caller may fail it,
    ///     to stop waiting
    /// @throws IllegalArgumentException if the request is not valid HTTP
    public CompletableFuture<Integer> forward(
            ForwardableExchange exchange, URI url, Map<String, String> headers) {
        FullHttpRequest request = request(exchange, url, headers);
        var status = new CompletableFuture<Integer>();
        var left = new CompletableFuture<Void>();
        exchange.onClose(() -> {
            status.cancel(false);
            left.complete(null);
        });
        if (status.isCancelled()) {
            return status;
        }
        var call = new ResponseRelay.Call(exchange, request, status, left);
        Channel reused = idleChannelsTo(url).pollLast();
        if (reused == null) {
            dial(url, call);
        } else {
            // The server may close an idle connection at the same moment.
            new ResponseRelay(call, () -> release(url, reused),
                    RETRYABLE_METHODS.contains(exchange.method()) ? failure -> dial(url, call)
                            : status::completeExceptionally).start(reused);
        }
        return status;
    }

    /// Whether a request may go to another server after this failure of [#forward]. A write that
    /// was sent may have been applied.
    public static boolean mayRepeat(ForwardableExchange exchange, Throwable failure) {
        return RETRYABLE_METHODS.contains(exchange.method()) || failure instanceof RequestNotSent;
    }

    private static FullHttpRequest request(
            ForwardableExchange exchange, URI url, Map<String, String> headers) {
        var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(exchange.method()), exchange.target(),
                Unpooled.wrappedBuffer(exchange.body()));
        exchange.headers().forEach((name, values) -> {
            if (!ResponseRelay.UNFORWARDED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                request.headers().add(name, values);
            }
        });
        // The proxy has admitted the page, so the server need not know its origin.
        request.headers().remove(HttpHeaderNames.ORIGIN).remove("Sec-Fetch-Site");
        headers.forEach(request.headers()::set);
        request.headers().set(HttpHeaderNames.HOST, Dialer.hostHeader(url));
        if (exchange.body().length > 0 || !RETRYABLE_METHODS.contains(exchange.method())) {
            request.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, exchange.body().length);
        }
        return request;
    }

    private void dial(URI url, ResponseRelay.Call call) {
        var dialed = dialer.dial(url, new HttpClientCodec(), new IdleConnectionCloser());
        dialed.whenComplete((channel, failure) -> {
            if (failure != null) {
                call.status().completeExceptionally(new RequestNotSent(failure));
                return;
            }
            var retirement = channel.eventLoop().schedule(
                    () -> retire(url, channel), CONNECTION_LIFETIME_MS, TimeUnit.MILLISECONDS);
            channel.closeFuture().addListener(future -> {
                retirement.cancel(false);
                retire(url, channel);
            });
            new ResponseRelay(call, () -> release(url, channel),
                    call.status()::completeExceptionally).start(channel);
        });
    }

    private Deque<Channel> idleChannelsTo(URI url) {
        return idleChannels.computeIfAbsent(url, absent -> new ConcurrentLinkedDeque<>());
    }

    private void release(URI url, Channel channel) {
        if (channel.hasAttr(RETIRED)) {
            channel.close();
        } else {
            idleChannelsTo(url).add(channel);
        }
    }

    private void retire(URI url, Channel channel) {
        channel.attr(RETIRED).set(true);
        if (idleChannelsTo(url).remove(channel)) {
            channel.close();
        }
    }

    /// Closes a connection that fails or receives anything between two requests.
    static final class IdleConnectionCloser extends SimpleChannelInboundHandler<Object> {

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, Object message) {
            ctx.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }
}
