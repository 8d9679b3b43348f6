package kv.transport.peer.client;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/// An HTTP/1.1 connection to a peer that handles one request after the other. Any thread, but only
/// one request at a time.
///
/// It closes after a failed request, because a late response could be mistaken for the response to
/// the next request. It also closes if the peer requests that in its response.
public final class PeerConnection {

    private static final int MAX_ANSWER_BYTES = 16 << 20;

    private final URI url;
    private final Answers answers = new Answers();
    private final String host;
    private final BooleanSupplier outdated;
    private Channel channel;

    private PeerConnection(URI url, BooleanSupplier outdated) {
        this.url = url;
        this.host = Dialer.hostHeader(url);
        this.outdated = outdated;
    }

    /// Connects to a peer.
    ///
    /// @return the open connection; fails if it cannot be opened
    static CompletableFuture<PeerConnection> open(Dialer dialer, URI url) {
        return dialer.ready(url).thenCompose(result -> {
            var connection = new PeerConnection(url, dialer.outdated(url));
            return dialer.dial(url, new HttpClientCodec(),
                    new HttpObjectAggregator(MAX_ANSWER_BYTES), connection.answers)
                    .thenApply(channel -> {
                        connection.channel = channel;
                        return connection;
                    });
        });
    }

    /// The peer's URL.
    public URI url() {
        return url;
    }

    /// Whether the connection can be used for another request.
    public boolean isOpen() {
        return channel.isActive();
    }

    /// Whether its certificates have been replaced or have expired.
    boolean outdated() {
        return outdated.getAsBoolean();
    }

    /// Whether a response has arrived. With TLS 1.3, only that shows that the peer has accepted
    /// this side's certificate.
    boolean hasWorked() {
        return answers.worked;
    }

    /// Sends a request to this connection's URL.
    ///
    /// @return the response, completed on the connection's event loop. Fails with an [IOException]
    ///         if there is none or it is not valid HTTP, and with a
    ///         [java.util.concurrent.TimeoutException] if it does not arrive in time
    public CompletableFuture<PeerAnswer> ask(PeerRequest request) {
        return ask(request, request.timeoutMs());
    }

    CompletableFuture<PeerAnswer> ask(PeerRequest request, long limitMs) {
        CompletableFuture<PeerAnswer> answer = new CompletableFuture<>();
        limit(answer, limitMs, channel.eventLoop());
        answer.whenComplete((peerAnswer, failure) -> {
            if (failure != null) {
                close();
            }
        });
        answers.next = answer;
        channel.writeAndFlush(encoded(request)).addListener(written -> {
            if (!written.isSuccess()) {
                answer.completeExceptionally(written.cause());
            }
        });
        return answer;
    }

    /// Fails an answer that takes too long. With `orTimeout`, each request would wake another
    /// thread twice.
    static void limit(CompletableFuture<PeerAnswer> answer, long limitMs, EventLoop loop) {
        try {
            Future<?> timer = loop.schedule(() -> answer.completeExceptionally(
                    new TimeoutException()), limitMs, TimeUnit.MILLISECONDS);
            answer.whenComplete((peerAnswer, failure) -> timer.cancel(false));
            // A loop that stops cancels its timers.
            timer.addListener(future -> {
                if (!answer.isDone()) {
                    answer.completeExceptionally(ConnectionPool.closedFailure());
                }
            });
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(ConnectionPool.closedFailure());
        }
    }

    private DefaultFullHttpRequest encoded(PeerRequest request) {
        var http = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(request.method()), request.path(),
                Unpooled.wrappedBuffer(request.body()));
        http.headers().set(HttpHeaderNames.HOST, host);
        if (request.body().length > 0 || request.method().equals("POST")) {
            http.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, request.body().length);
        }
        request.headers().forEach(http.headers()::set);
        return http;
    }

    /// Closes the connection; a running request fails.
    public void close() {
        channel.close();
    }

    /// Completes the running request when its response has arrived or the connection has failed.
    private static final class Answers extends SimpleChannelInboundHandler<FullHttpResponse> {

        private volatile CompletableFuture<PeerAnswer> next = new CompletableFuture<>();
        private volatile boolean worked;

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, FullHttpResponse response) {
            if (response.decoderResult().isFailure()) {
                next.completeExceptionally(new IOException(
                        "no HTTP answer: " + response.decoderResult().cause().getMessage()));
                return;
            }
            if (!HttpUtil.isKeepAlive(response)) {
                ctx.close();
            }
            worked = true;
            next.complete(new PeerAnswer(response.status().code(), response.headers(),
                    ByteBufUtil.getBytes(response.content())));
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            next.completeExceptionally(new IOException("closed before the response"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            next.completeExceptionally(cause);
            ctx.close();
        }
    }
}
