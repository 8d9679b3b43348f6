package kv.transport.http;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import java.util.function.Consumer;
import kv.api.spi.http.OpenBody;
import kv.api.spi.memory.MemoryBudget;

/// Passes a request to its handler before its chunked body has arrived, if the handler takes an
/// [OpenBody]. As in etcd, this needs `Connection: close`, so it is the last request of the
/// connection. The bytes of the body that the handler keeps are counted as request memory. Confined
/// to the channel's event loop.
final class StreamedRequestBody extends ChannelInboundHandlerAdapter implements OpenBody {

    private final HttpSite site;
    private final RequestMemory memory;
    private final Runnable onUnreadChange;
    private ChannelHandlerContext ctx;
    /// The request whose body is streamed; null until such a request has begun.
    private HttpRequest request;
    private ByteArrayOutputStream unread = new ByteArrayOutputStream(0);
    private boolean bodyComplete;
    private boolean handlerKeepsFewBytes;
    /// Receives the next bytes of the body; null while the handler has no read pending.
    private Consumer<byte[]> receiver;

    /// @param onUnreadChange called when the result of [#hasUnreadBytes] may have changed
    StreamedRequestBody(HttpSite site, RequestMemory memory, Runnable onUnreadChange) {
        this.site = site;
        this.memory = memory;
        this.onUnreadChange = onUnreadChange;
    }

    /// The body of a request; empty if the request was passed on with its whole body.
    static Optional<OpenBody> of(Channel channel, HttpRequest request) {
        StreamedRequestBody body = channel.pipeline().get(StreamedRequestBody.class);
        return body != null && body.request == request ? Optional.of(body) : Optional.empty();
    }

    /// Whether bytes of a body wait for their handler, so that the channel must not be read.
    static boolean hasUnreadBytes(Channel channel) {
        StreamedRequestBody body = channel.pipeline().get(StreamedRequestBody.class);
        return body != null && body.unread.size() > 0;
    }

    /// Discards the rest of a body. Called after the last response of a connection, because nothing
    /// pauses reading from then on.
    static void discardRest(Channel channel) {
        StreamedRequestBody body = channel.pipeline().get(StreamedRequestBody.class);
        if (body != null) {
            body.bodyComplete = true;
            body.unread = new ByteArrayOutputStream(0);
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        ctx = context;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (request != null) {
            if (!bodyComplete && message instanceof HttpContent content) {
                add(content);
            }
            ReferenceCountUtil.release(message);
        } else if (message instanceof HttpRequest head && isStreamed(head)) {
            begin(head);
        } else {
            ctx.fireChannelRead(message);
        }
    }

    private boolean isStreamed(HttpRequest head) {
        return !HttpUtil.isKeepAlive(head) && HttpUtil.isTransferEncodingChunked(head)
                && head.decoderResult().isSuccess() && !(head instanceof FullHttpRequest)
                && head.method().equals(HttpMethod.POST)
                && !head.headers().contains(HttpHeaderNames.UPGRADE)
                && site.takesOpenBody(head.uri(), head.headers().contains(HttpHeaderNames.ORIGIN));
    }

    private void begin(HttpRequest head) {
        request = BodyStream.alone(head);
        ctx.fireChannelRead(request);
    }

    private void add(HttpContent content) {
        if (content.decoderResult().isFailure()) {
            ctx.close();
            return;
        }
        unread.writeBytes(ByteBufUtil.getBytes(content.content()));
        bodyComplete = content instanceof LastHttpContent;
        deliver();
    }

    @Override
    public void read(int keptBytes, Consumer<byte[]> next) {
        if (keptBytes > site.maxBodyBytes()) {
            ctx.close();
            return;
        }
        ctx.executor().execute(() -> {
            handlerKeepsFewBytes = keptBytes <= MemoryBudget.FREE_BYTES;
            receiver = next;
            deliver();
        });
    }

    private void deliver() {
        if (receiver != null && ctx.channel().isActive() && memory.admits(0, this::deliver)) {
            if (unread.size() > 0) {
                passToReceiver();
            } else if (bodyComplete) {
                memory.onDispatch(0);
                passToReceiver();
            } else if (handlerKeepsFewBytes) {
                memory.onDispatch(0);
            }
        }
        onUnreadChange.run();
    }

    private void passToReceiver() {
        Consumer<byte[]> once = receiver;
        byte[] bytes = unread.toByteArray();
        receiver = null;
        unread = new ByteArrayOutputStream(0);
        once.accept(bytes);
    }
}
