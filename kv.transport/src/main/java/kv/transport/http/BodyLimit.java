package kv.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.TooLongHttpContentException;

/// Collects the body of a request up to a limit. A request with a larger body is marked as failed
/// and passed on, so that its error response is sent after the responses to earlier requests.
final class BodyLimit extends HttpObjectAggregator {

    private final RequestMemory memory;

    BodyLimit(int maxBodyBytes, RequestMemory memory) {
        super(maxBodyBytes);
        this.memory = memory;
    }

    @Override
    protected FullHttpMessage beginAggregation(HttpMessage head, ByteBuf content) throws Exception {
        memory.onHeaders(HttpUtil.getContentLength(head, -1L));
        return super.beginAggregation(head, content);
    }

    @Override
    protected void handleOversizedMessage(ChannelHandlerContext ctx, HttpMessage oversized) {
        HttpRequest head = (HttpRequest) oversized;
        var refused = new DefaultFullHttpRequest(head.protocolVersion(), head.method(), head.uri());
        refused.headers().set(head.headers());
        refused.setDecoderResult(DecoderResult.failure(
                new TooLongHttpContentException("body over " + maxContentLength() + " bytes")));
        ctx.fireChannelRead(refused);
    }
}
