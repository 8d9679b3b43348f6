package kv.transport.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;
import kv.api.spi.http.WebSocket;
import kv.api.spi.memory.MemoryBudget;
import kv.transport.http.websocket.Handshake;
import kv.transport.http.websocket.SocketConnection;
import kv.transport.netty.LingeringClose;
import kv.transport.netty.ReadGate;

/// One HTTP/1.1 connection: passes its requests to their handlers, one at a time. Confined to the
/// channel's event loop.
///
/// While an exchange runs, the connection is still read, to detect that the client has closed it.
/// Once another request has arrived, reading pauses, so memory is bounded by one request and one
/// read. Invariant: requests are queued only while an exchange runs or unsent responses exceed the
/// limit.
final class HttpConnection extends ChannelInboundHandlerAdapter {

    private static final System.Logger LOG = System.getLogger(HttpConnection.class.getName());

    /// The name of the decoder's handler in the pipeline. TLS has one of the same type.
    static final String DECODER_TRIMMING = "http-trimming";

    /// Time to send the response after the client has half-closed the connection, in milliseconds.
    private static final long HALF_CLOSED_MS = 10_000;
    /// The heap of a request without its target, fields and body.
    private static final int REQUEST_BYTES = 400;

    private final HttpProtocol protocol;
    private final RequestClock clock;
    private final RequestMemory memory;
    /// Requests, and the responses that [RequestAggregator] has made, in the order of arrival.
    private final Deque<FullHttpMessage> waiting = new ArrayDeque<>();
    private ChannelHandlerContext ctx;
    private HttpSite site;
    private ChannelFuture lastWrite;
    private Exchange current;
    private boolean answersHead;
    private boolean taking;
    private boolean ending;
    private boolean inputClosed;

    HttpConnection(HttpProtocol protocol, RequestClock clock, RequestMemory memory) {
        this.memory = memory;
        this.protocol = protocol;
        this.clock = clock;
    }

    /// Creates the encoder of this connection, which leaves out the body of a response to `HEAD`.
    HttpResponseEncoder responseEncoder() {
        return new HttpResponseEncoder() {
            @Override
            protected boolean isContentAlwaysEmpty(HttpResponse response) {
                return answersHead || super.isContentAlwaysEmpty(response);
            }
        };
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        this.ctx = ctx;
        lastWrite = ctx.newSucceededFuture();
        site = protocol.site().on(ctx.channel());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        FullHttpMessage arrived = (FullHttpMessage) message;
        if (ending || waiting.peekLast() instanceof FullHttpResponse last && !isInterim(last)) {
            // The connection is closing. The client has sent this request before it could know
            // that, so the request is discarded.
            arrived.release();
            return;
        }
        clock.requestArrived();
        if (!memory.hold(heldBytes(arrived))) {
            memory.hold(-heldBytes(arrived));
            arrived.release();
            arrived = Malformed.NO_ROOM.response();
        }
        waiting.add(arrived);
        takeRequests();
    }

    /// The memory of a request until its response is complete. A large body has a reservation.
    private static long heldBytes(FullHttpMessage message) {
        int bodyBytes = message.content().readableBytes();
        return message instanceof HttpRequest request ? REQUEST_BYTES
                + RequestDecoder.headBytes(request) + Math.min(bodyBytes, MemoryBudget.FREE_BYTES)
                : 0;
    }

    private static boolean isInterim(FullHttpResponse response) {
        return response.status().equals(HttpResponseStatus.CONTINUE);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        takeRequests();
        ctx.fireChannelWritabilityChanged();
    }

    /// Starts the queued requests. Uses a loop instead of recursion: handlers may respond
    /// immediately, and many pipelined requests would make the recursion too deep.
    void takeRequests() {
        if (taking) {
            return;
        }
        taking = true;
        try {
            while (canTake()) {
                takeNext();
            }
        } finally {
            taking = false;
        }
        if (!ending) {
            ReadGate.of(ctx.channel()).hold(ctx.channel(),
                    !waiting.isEmpty() || StreamedRequestBody.hasUnreadBytes(ctx.channel()));
        }
    }

    private boolean canTake() {
        return current == null && !ending && !waiting.isEmpty() && ctx.channel().isWritable()
                && memory.admits(waiting.element().content().readableBytes(), this::takeRequests);
    }

    private void takeNext() {
        FullHttpMessage next = waiting.remove();
        answersHead = next instanceof HttpRequest head && head.method().equals(HttpMethod.HEAD);
        if (next instanceof FullHttpResponse response) {
            send(response);
            return;
        }
        FullHttpRequest request = (FullHttpRequest) next;
        memory.onDispatch(request.content().readableBytes());
        try {
            take(request);
        } finally {
            request.release();
        }
    }

    /// Sends a refusal, or the `100 Continue` for which the client waits with its body.
    private void send(FullHttpResponse response) {
        boolean interim = isInterim(response);
        lastWrite = ctx.writeAndFlush(response);
        if (!interim) {
            protocol.counts().malformed();
            ending = true;
            endAfter(lastWrite);
        } else if (inputClosed) {
            drain();
        } else if (waiting.isEmpty()) {
            clock.requestBegan();
        }
    }

    private void take(FullHttpRequest request) {
        // Does not upgrade if more requests are pipelined after this one, because their responses
        // are expected in HTTP/1.1.
        Optional<Upgrade> upgrade =
                waiting.isEmpty() ? protocol.upgrade(request) : Optional.empty();
        if (upgrade.isPresent()) {
            change(upgrade.get(), request);
            return;
        }
        site.serve(request, (path, query) -> {
            current = new Exchange(this, request, path, query, heldBytes(request));
            if (inputClosed) {
                leaveHalfOpen();
            }
            return current;
        });
    }

    private void change(Upgrade upgrade, FullHttpRequest request) {
        clock.stop();
        protocol.release(ctx.channel());
        change(Map.of("upgrade", upgrade.upgradeName()), () -> {
            upgrade.upgrade(ctx.channel(), request);
            ctx.pipeline().remove(memory).remove(clock);
        });
    }

    /// Changes the connection to a WebSocket. Each message has the limits of a request. The time
    /// for the first one begins now.
    ///
    /// @param allowed returns whether the client may still use the port
    /// @return empty if the request is not a valid handshake, or if other requests follow it
    Optional<WebSocket> webSocket(
            HttpRequest request, String subprotocol, BooleanSupplier allowed) {
        if (!waiting.isEmpty() || inputClosed || draining()) {
            return Optional.empty();
        }
        return Handshake.accept(request, subprotocol).map(headers -> {
            var socket = new SocketConnection(
                    ctx.channel(), new WebSocketMessageLimits(clock, memory, allowed));
            clock.requestBegan();
            change(headers, () -> socket.install(site.maxBodyBytes()));
            return socket;
        });
    }

    /// Passes the channel to another protocol. When the HTTP/1.1 codec is removed from the
    /// pipeline, it passes on the bytes that have arrived after the request.
    ///
    /// @param install adds the handlers of that protocol
    private void change(Map<String, String> headers, Runnable install) {
        ending = true;
        var switching = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS);
        switching.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE);
        headers.forEach(switching.headers()::set);
        ctx.writeAndFlush(switching);
        ChannelPipeline pipeline = ctx.pipeline();
        pipeline.remove(BodyStream.class);
        pipeline.remove(StreamedRequestBody.class);
        pipeline.remove(RequestAggregator.class);
        pipeline.remove(this);
        // Only HTTP/1.1 handles half-closed connections. Others must end with their client.
        pipeline.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        install.run();
        pipeline.remove(HttpResponseEncoder.class);
        pipeline.remove(DECODER_TRIMMING);
        pipeline.remove(RequestDecoder.class);
        // If the request was queued behind an earlier one, reading from the connection is still
        // paused.
        ReadGate.of(pipeline.channel()).hold(pipeline.channel(), false);
    }

    /// Called by the exchange when a streamed response begins.
    void streaming() {
        memory.releaseTaken();
    }

    /// Called by the exchange when its response has been written.
    void finished(ChannelFuture answer, boolean keepAlive) {
        memory.hold(-current.heldBytes());
        current = null;
        memory.releaseTaken();
        lastWrite = answer;
        if (ending || !keepAlive || inputClosed && waiting.isEmpty()) {
            ending = true;
            endAfter(answer);
            return;
        }
        if (waiting.isEmpty()) {
            clock.answered(answer);
        }
        takeRequests();
    }

    private void endAfter(ChannelFuture answer) {
        dropWaiting();
        StreamedRequestBody.discardRest(ctx.channel());
        answer.addListener((ChannelFutureListener) end -> LingeringClose.of(end.channel()));
    }

    /// Closes an idle connection as soon as its last response is sent.
    void drain() {
        if (current == null && waiting.isEmpty() && !ending) {
            lastWrite.addListener(ChannelFutureListener.CLOSE);
        }
    }

    /// Whether the running response may wait for any time.
    boolean mayIdle() {
        return current != null && current.idles();
    }

    boolean draining() {
        return protocol.draining();
    }

    HttpSite site() {
        return site;
    }

    ChannelHandlerContext context() {
        return ctx;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (!(event instanceof ChannelInputShutdownEvent)) {
            ctx.fireUserEventTriggered(event);
            return;
        }
        inputClosed = true;
        drain();
        if (current != null) {
            leaveHalfOpen();
        }
    }

    /// Closes the connection if its running response is a stream. Any other response is still sent,
    /// because the client may only have closed its sending half.
    private void leaveHalfOpen() {
        if (current.streaming()) {
            ctx.close();
            return;
        }
        current.clientGone();
        ctx.executor().schedule(() -> ctx.close(), HALF_CLOSED_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        ending = true;
        if (current != null) {
            current.clientGone();
        }
        dropWaiting();
        ctx.fireChannelInactive();
    }

    private void dropWaiting() {
        waiting.forEach(FullHttpMessage::release);
        waiting.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ctx.close();
        if (cause instanceof Error broken) {
            Thread loop = Thread.currentThread();
            loop.getUncaughtExceptionHandler().uncaughtException(loop, broken);
        } else if (!(cause instanceof IOException || cause.getCause() instanceof SSLException)) {
            // Neither a cut connection nor an invalid TLS record, so the fault is ours.
            LOG.log(System.Logger.Level.WARNING, "HTTP connection failed", cause);
        }
    }
}
