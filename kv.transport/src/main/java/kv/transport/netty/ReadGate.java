package kv.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongPredicate;

/// Pauses and resumes reading from a connection. In the pipeline it comes after TLS, if there is
/// any, and before the handlers of the protocol. Confined to the channel's event loop.
///
/// Reading pauses while at least one of these is true:
/// - Unsent responses exceed the listener's limit (the channel is not writable). This limits the
///   memory for a client that sends requests but does not read the responses.
/// - The protocol holds the gate, because it is busy or has no handlers yet. TLS may produce
///   several messages from one read; those that arrive while the gate is held are queued here.
/// - The request that is arriving waits for memory.
public final class ReadGate extends ChannelInboundHandlerAdapter {

    private ChannelHandlerContext ctx;
    private final Queue<Object> waiting = new ArrayDeque<>();
    private final ReadSize readSize = new ReadSize();
    private LongPredicate memory = change -> true;
    private boolean full;
    private boolean held;
    private boolean awaitsMemory;
    private boolean releasing;

    /// Creates the gate of one channel. Reading is allowed at first.
    public ReadGate() {
        // initially, nothing prevents reading
    }

    /// Finds the gate of an accepted channel.
    public static ReadGate of(Channel channel) {
        return channel.pipeline().get(ReadGate.class);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        this.ctx = ctx;
        ctx.pipeline().addBefore(ctx.name(), null, new ReadRequests());
        ChannelConfig config = ctx.channel().config();
        if (config.getRecvByteBufAllocator() instanceof AdaptiveRecvByteBufAllocator usual) {
            config.setRecvByteBufAllocator(readSize.maxMessagesPerRead(usual.maxMessagesPerRead()));
        }
    }

    /// Limits the size of each read from the socket, and so what arrives before reading can pause.
    ///
    /// @param bytes [Integer#MAX_VALUE] for no limit
    public void limitReads(int bytes) {
        readSize.limit(bytes);
    }

    /// Drops requests to read while reading is paused. Netty's decoders and aggregators make them
    /// as long as their message is incomplete.
    private final class ReadRequests extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext ctx) {
            if (paused()) {
                // If another handler has switched auto-read on, resuming would not start a read.
                apply(ctx.channel());
            } else {
                ctx.read();
            }
        }
    }

    /// Passes bytes that were read during protocol detection to the protocol's handlers. They do
    /// not go through TLS again.
    public void replay(ByteBuf bytes) {
        ctx.fireChannelRead(bytes);
        ctx.fireChannelReadComplete();
    }

    /// Pauses or resumes reading on behalf of the protocol.
    public void hold(Channel channel, boolean hold) {
        if (held != hold) {
            held = hold;
            apply(channel);
            release();
        }
    }

    /// Counts the queued bytes. When a client half-closes its connection, Netty reads all that it
    /// has sent, even while the gate is held.
    ///
    /// @param holds takes the change in bytes; if it returns false, the connection is closed
    public void countQueued(LongPredicate holds) {
        memory = holds;
    }

    private static int memoryBytes(Object message) {
        return message instanceof ByteBuf bytes ? bytes.capacity() : 0;
    }

    /// Pauses reading while a request waits for memory. What was already read is passed on.
    public void awaitMemory(boolean waits) {
        awaitsMemory = waits;
        apply(ctx.channel());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (held) {
            waiting.add(message);
            if (!memory.test(memoryBytes(message))) {
                ctx.close();
            }
        } else {
            ctx.fireChannelRead(message);
        }
    }

    /// Passes on the queued messages. Checks the gate before each one, because a message's handler
    /// may hold it again.
    private void release() {
        if (held || releasing || waiting.isEmpty()) {
            return;
        }
        releasing = true;
        while (!held && !waiting.isEmpty()) {
            memory.test(-memoryBytes(waiting.element()));
            ctx.fireChannelRead(waiting.remove());
        }
        releasing = false;
        ctx.fireChannelReadComplete();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        waiting.forEach(ReferenceCountUtil::release);
        waiting.clear();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        full = !ctx.channel().isWritable();
        apply(ctx.channel());
        ctx.fireChannelWritabilityChanged();
    }

    private void apply(Channel channel) {
        channel.config().setAutoRead(!paused());
    }

    private boolean paused() {
        return full || held || awaitsMemory;
    }
}
