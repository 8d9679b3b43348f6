package kv.transport.netty;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import kv.api.spi.memory.MemoryBudget;

/// Counts a connection's unsent bytes against the memory budget for responses, and closes the
/// connection at a [Stall]. While that budget is overdrawn, a connection with unsent bytes is not
/// writable, so it is not read either. In the pipeline it comes before the handlers of the
/// protocol. Confined to the channel's event loop.
public final class UnsentBytes extends ChannelOutboundHandlerAdapter {

    private static final System.Logger LOG = System.getLogger(UnsentBytes.class.getName());

    /// The number of this handler's flag among Netty's user-defined ones.
    private static final int WRITABILITY_FLAG = 1;

    private final MemoryBudget responses;
    private final Tally unsent;
    private final Stall stall = new Stall();
    private ChannelHandlerContext ctx;
    /// The bytes that the socket had not accepted at the last count. Unlike the counted memory,
    /// this number also shrinks while a large buffer is being sent.
    private long unacceptedBytes;
    private boolean awaitingSocket;
    private boolean stallCheckScheduled;

    /// Creates the handler of one channel.
    public UnsentBytes(MemoryBudget responses) {
        this.responses = responses;
        unsent = new Tally(responses);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        ctx = context;
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        context.flush();
        recount();
    }

    private void recount() {
        ChannelOutboundBuffer socket = ctx.channel().unsafe().outboundBuffer();
        long bytes = socket == null ? 0 : socket.totalPendingWriteBytes();
        long left = bytes == 0 ? 0 : bytes - socket.currentProgress();
        stall.moved(Math.max(0, unacceptedBytes - left));
        unacceptedBytes = left;
        unsent.add(bytes - unsent.bytes());
        if (unsent.counts() && !awaitingSocket) {
            awaitSocket(left);
        }
        if (unsent.counts() && !stallCheckScheduled) {
            stallCheckScheduled = true;
            ctx.executor().schedule(this::checkStall, 1, TimeUnit.SECONDS);
        }
        boolean writable = !(unsent.counts() && responses.overdrawn());
        if (socket != null && writable != socket.getUserDefinedWritability(WRITABILITY_FLAG)) {
            socket.setUserDefinedWritability(WRITABILITY_FLAG, writable);
        }
    }

    /// Recounts the unsent bytes once the socket has accepted everything that is queued now.
    private void awaitSocket(long bytes) {
        awaitingSocket = true;
        ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            if (written.isSuccess()) {
                stall.moved(bytes);
                ctx.executor().execute(() -> {
                    awaitingSocket = false;
                    recount();
                });
            }
        });
    }

    private void checkStall() {
        stallCheckScheduled = false;
        recount();
        if (stall.tick(unsent.blocks())) {
            LOG.log(System.Logger.Level.WARNING, "closed the connection of "
                    + ctx.channel().remoteAddress() + ", which does not read its responses while"
                    + " other clients wait for memory");
            // Close without TLS's close_notify, which would wait behind the responses.
            ctx.pipeline().firstContext().close();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        unsent.add(-unsent.bytes());
    }
}
