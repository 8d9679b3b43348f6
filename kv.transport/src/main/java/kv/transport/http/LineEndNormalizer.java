package kv.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;

/// Accepts bare line feeds, as `echo` writes them, in the head of a connection's first request: it
/// adds the missing carriage returns, and then leaves the pipeline. Such a request is the last of
/// its connection, because a proxy may disagree about where it ends. Netty's lenient mode is not
/// used, because it would also skip control characters between requests. Confined to the channel's
/// event loop.
final class LineEndNormalizer extends ChannelInboundHandlerAdapter {

    private static final AttributeKey<Boolean> NORMALIZED = AttributeKey.valueOf("kvd-line-ends");

    private byte previousByte;
    private boolean emptyLine = true;

    /// Whether a carriage return had to be added to the first request of this channel.
    static boolean wasNormalized(Channel channel) {
        return channel.hasAttr(NORMALIZED);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        ByteBuf out = ctx.alloc().buffer(in.readableBytes());
        boolean ended = false;
        while (in.isReadable() && !ended) {
            byte next = in.readByte();
            if (next == '\n' && previousByte != '\r') {
                out.writeByte('\r');
                ctx.channel().attr(NORMALIZED).set(true);
            }
            out.writeByte(next);
            ended = next == '\n' && emptyLine;
            emptyLine = next == '\n' || next == '\r' && emptyLine;
            previousByte = next;
        }
        out.writeBytes(in);
        in.release();
        if (ended) {
            ctx.pipeline().remove(this);
        }
        ctx.fireChannelRead(out);
    }
}
