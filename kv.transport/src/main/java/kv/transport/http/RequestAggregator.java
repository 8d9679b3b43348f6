package kv.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.Optional;

/// Checks each request and collects its body up to a limit. It writes nothing: it passes on whole
/// requests, and also the responses that no handler makes (`100 Continue` and refusals), so that
/// [HttpConnection] sends those in their turn. Confined to the channel's event loop.
///
/// Netty's aggregator is not used. It answers expectations at once, ahead of earlier responses, and
/// it copies a body of many small chunks again and again.
final class RequestAggregator extends ChannelInboundHandlerAdapter {

    private final int maxBodyBytes;
    private final RequestMemory memory;
    /// The request whose body is arriving, and the bytes so far. Each is null if there is none.
    private HttpRequest head;
    private ByteBuf body;
    private boolean refused;

    RequestAggregator(int maxBodyBytes, RequestMemory memory) {
        this.maxBodyBytes = maxBodyBytes;
        this.memory = memory;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        try {
            if (!refused && message instanceof HttpRequest request) {
                onHead(ctx, request);
            } else if (head != null && message instanceof HttpContent content) {
                onContent(ctx, content);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    private void onHead(ChannelHandlerContext ctx, HttpRequest request) {
        Optional<Malformed> malformed = Malformed.of(request);
        if (malformed.isPresent()) {
            refuse(ctx, malformed.get());
        } else if (request instanceof FullHttpRequest streamed) {
            // An earlier handler of the pipeline takes the body, which may have any size.
            meetExpectation(ctx, request);
            ctx.fireChannelRead(streamed.retain());
        } else if (HttpUtil.getContentLength(request, 0L) > maxBodyBytes) {
            refuse(ctx, Malformed.TOO_LARGE);
        } else {
            head = request;
            memory.onHeaders(HttpUtil.getContentLength(request, -1L));
            meetExpectation(ctx, request);
        }
    }

    private static void meetExpectation(ChannelHandlerContext ctx, HttpRequest request) {
        if (!Malformed.expectsContinue(request)) {
            return;
        }
        request.headers().remove(HttpHeaderNames.EXPECT);
        boolean hasBody = HttpUtil.isTransferEncodingChunked(request)
                || HttpUtil.getContentLength(request, 0L) > 0;
        if (hasBody && request.protocolVersion().minorVersion() > 0) {
            ctx.fireChannelRead(new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
        }
    }

    private void onContent(ChannelHandlerContext ctx, HttpContent content) {
        ByteBuf piece = content.content();
        boolean last = content instanceof LastHttpContent;
        if (content.decoderResult().isFailure()) {
            refuse(ctx, Malformed.of(content.decoderResult().cause()));
        } else if (piece.readableBytes() > maxBodyBytes - (body == null ? 0 : body.writerIndex())) {
            refuse(ctx, Malformed.TOO_LARGE);
        } else if (last && body == null) {
            passOn(ctx, piece.retain());
        } else {
            append(ctx, piece);
            if (last) {
                passOn(ctx, body);
            }
        }
    }

    private void append(ChannelHandlerContext ctx, ByteBuf piece) {
        if (body == null) {
            body = ctx.alloc().buffer(
                    piece.readableBytes(), HttpUtil.getContentLength(head, maxBodyBytes));
        }
        body.writeBytes(piece);
    }

    private void passOn(ChannelHandlerContext ctx, ByteBuf content) {
        var request = new DefaultFullHttpRequest(head.protocolVersion(), head.method(), head.uri(),
                content, head.headers(), EmptyHttpHeaders.INSTANCE);
        head = null;
        body = null;
        request.headers().remove(HttpHeaderNames.TRANSFER_ENCODING);
        HttpUtil.setContentLength(request, content.readableBytes());
        ctx.fireChannelRead(request);
    }

    /// Whether the head of a request has arrived, and its body has not.
    static boolean awaitsBody(Channel channel) {
        RequestAggregator aggregator = channel.pipeline().get(RequestAggregator.class);
        return aggregator != null && aggregator.head != null;
    }

    /// Refuses the request whose body is arriving, for lack of memory.
    static void refuseBody(Channel channel) {
        ChannelHandlerContext ctx = channel.pipeline().context(RequestAggregator.class);
        ((RequestAggregator) ctx.handler()).refuse(ctx, Malformed.NO_ROOM);
    }

    /// Passes on a refusal. Nothing is read after it, because its connection will be closed.
    private void refuse(ChannelHandlerContext ctx, Malformed reason) {
        refused = true;
        dropRequest();
        ctx.fireChannelRead(reason.response());
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        dropRequest();
    }

    private void dropRequest() {
        ReferenceCountUtil.release(body);
        head = null;
        body = null;
    }
}
