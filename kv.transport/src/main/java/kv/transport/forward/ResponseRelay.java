package kv.transport.forward;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kv.api.spi.http.HttpExchange.HttpBody;
import kv.transport.http.ForwardableExchange;

/// Sends one request to a server and relays the response to the client, as fast as the client reads
/// it. Confined to the event loop of the connection to the server.
final class ResponseRelay extends SimpleChannelInboundHandler<HttpObject> {

    /// The headers that are not forwarded: hop-by-hop headers, and those that the sender sets
    /// itself.
    static final Set<String> UNFORWARDED_HEADERS = Set.of("connection", "keep-alive",
            "proxy-authenticate", "proxy-authorization", "te", "trailers", "transfer-encoding",
            "upgrade", "content-length", "host", "expect");

    /// @param status is completed when the response begins
    /// @param clientClosed completes when the client has disconnected
    record Call(ForwardableExchange exchange, FullHttpRequest request,
            CompletableFuture<Integer> status, CompletableFuture<Void> clientClosed) { }

    private final Call call;
    private final Runnable releaseConnection;
    private final Consumer<Throwable> onFailureBeforeResponse;
    private Channel channel;
    private HttpResponse responseHead;
    private HttpBody stream;
    private boolean ended;

    /// @param releaseConnection called when the connection can take another request
    /// @param onFailureBeforeResponse called if the connection fails before the response begins
    ResponseRelay(Call call, Runnable releaseConnection,
            Consumer<Throwable> onFailureBeforeResponse) {
        this.call = call;
        this.releaseConnection = releaseConnection;
        this.onFailureBeforeResponse = onFailureBeforeResponse;
    }

    /// Sends the request on this connection to the server. Any thread.
    void start(Channel toServer) {
        toServer.eventLoop().execute(() -> {
            channel = toServer;
            if (!channel.isActive() || call.status().isDone()) {
                fail(new RequestNotSent(new IOException("closed before the request")));
                return;
            }
            channel.pipeline().addBefore(channel.pipeline().lastContext().name(), null, this);
            channel.writeAndFlush(call.request().retainedDuplicate())
                    .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
            call.clientClosed().thenRunAsync(
                    () -> fail(new IOException("the client has left")), channel.eventLoop());
            call.status().exceptionallyAsync(failure -> {
                fail(failure);
                return 0;
            }, channel.eventLoop());
        });
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, HttpObject message) {
        if (message.decoderResult().isFailure()) {
            fail(message.decoderResult().cause());
        }
        if (!ended && message instanceof HttpResponse response
                && response.status().codeClass() != HttpStatusClass.INFORMATIONAL
                && call.status().complete(response.status().code())) {
            begin(response);
        }
        if (!ended && responseHead != null && message instanceof HttpContent content) {
            copy(ByteBufUtil.getBytes(content.content()));
            if (content instanceof LastHttpContent) {
                end();
            }
        }
    }

    /// Begins to relay a response, with its length if it has one.
    private void begin(HttpResponse response) {
        responseHead = response;
        int status = response.status().code();
        stream = HttpUtil.isContentLengthSet(response)
                ? call.exchange().stream(status, headers(), HttpUtil.getContentLength(response))
                : call.exchange().stream(status, headers());
        stream.onReady(() -> channel.eventLoop().execute(() -> channel.config().setAutoRead(true)));
    }

    private Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        for (String name : responseHead.headers().names()) {
            if (!UNFORWARDED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
                headers.put(name, String.join(", ", responseHead.headers().getAll(name)));
            }
        }
        return headers;
    }

    private void copy(byte[] piece) {
        if (piece.length > 0) {
            stream.write(piece);
            channel.config().setAutoRead(stream.ready());
        }
    }

    private void end() {
        ended = true;
        channel.pipeline().remove(this);
        channel.config().setAutoRead(true);
        if (HttpUtil.isKeepAlive(responseHead)) {
            releaseConnection.run();
        } else {
            channel.close();
        }
        stream.end();
    }

    private void fail(Throwable cause) {
        if (ended) {
            return;
        }
        ended = true;
        channel.close();
        if (responseHead != null) {
            call.exchange().abort();
        } else if (!call.status().isDone()) {
            onFailureBeforeResponse.accept(cause);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        fail(new IOException("closed before the end of the response"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        fail(cause);
    }
}
