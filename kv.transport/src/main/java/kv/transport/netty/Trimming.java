package kv.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;

/// Keeps a few undecoded bytes from holding a large buffer. Netty's decoders keep their whole
/// buffer until they have used its last byte, which a client can delay for any time. In the
/// pipeline it comes directly before its decoder. Confined to the channel's event loop.
///
/// The bytes of a closed channel are dropped at once. Netty drops them in a later task, and before
/// that, one turn of the loop may read and close thousands of other channels.
public final class Trimming extends ChannelInboundHandlerAdapter {

    private static final int SMALL_BYTES = 4 << 10;

    private ChannelFutureListener dropping;
    private boolean holdsLargeBuffer;
    /// Whether the decoder is at work, so that its buffer must stay.
    private boolean decoding;
    private boolean closed;

    /// Creates the handler for a decoder, and makes that decoder collect its bytes here.
    public Trimming(ByteToMessageDecoder decoder) {
        decoder.setCumulator(this::cumulate);
    }

    /// Takes a buffer, and returns its readable bytes in one that they fill at least half.
    public static ByteBuf trimmed(ByteBuf buffer) {
        int bytes = buffer.readableBytes();
        if (bytes >= buffer.capacity() / 2) {
            return buffer;
        }
        ByteBuf copy = buffer.alloc().buffer(bytes).writeBytes(buffer);
        buffer.release();
        return copy;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        dropping = future -> {
            closed = true;
            trim(ctx);
        };
        ctx.channel().closeFuture().addListener(dropping);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        ctx.channel().closeFuture().removeListener(dropping);
    }

    private ByteBuf cumulate(ByteBufAllocator allocator, ByteBuf kept, ByteBuf arrived) {
        if (closed) {
            kept.release();
            arrived.release();
            return Unpooled.EMPTY_BUFFER;
        }
        ByteBuf all = arrived == Unpooled.EMPTY_BUFFER ? trimmed(kept)
                : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, kept, arrived);
        holdsLargeBuffer = all.capacity() > SMALL_BYTES;
        return all;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        decoding = true;
        ctx.fireChannelRead(message);
        decoding = false;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        trim(ctx);
        ctx.fireChannelReadComplete();
    }

    private void trim(ChannelHandlerContext ctx) {
        if (holdsLargeBuffer && !decoding) {
            // Only a read lets a decoder replace its buffer.
            ctx.fireChannelRead(Unpooled.EMPTY_BUFFER);
        }
    }
}
