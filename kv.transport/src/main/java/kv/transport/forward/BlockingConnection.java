package kv.transport.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import kv.api.spi.program.RemotePort;
import kv.transport.peer.client.Dialer;

/// A blocking adapter for a Netty channel of any transport. It reads from the channel only on
/// demand, so a slow reader slows the sender down.
public final class BlockingConnection implements RemotePort.Connection {

    private static final ByteBuffer END = ByteBuffer.allocate(0);

    private final BlockingQueue<ByteBuffer> received = new LinkedBlockingQueue<>();
    private final Channel channel;
    /// The buffer that the reading thread has last taken from the queue.
    private ByteBuffer current = ByteBuffer.allocate(0);
    private boolean ended;

    /// Connects to a URL. Blocks.
    ///
    /// @throws IOException if that fails
    public BlockingConnection(Dialer dialer, URI url) throws IOException {
        try {
            channel = dialer.dial(url, new QueueingHandler()).join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        }
    }

    @Override
    public int read(byte[] buffer) throws IOException {
        while (!ended && !current.hasRemaining()) {
            if (received.isEmpty()) {
                channel.read();
            }
            try {
                current = received.take();
            } catch (InterruptedException e) {
                throw new InterruptedIOException();
            }
            ended = current.capacity() == 0;
        }
        int length = Math.min(buffer.length, current.remaining());
        current.get(buffer, 0, length);
        return ended ? -1 : length;
    }

    @Override
    public void write(byte[] buffer, int length) throws IOException {
        await(channel.writeAndFlush(Unpooled.copiedBuffer(buffer, 0, length)));
    }

    @Override
    public void shutdownOutput() throws IOException {
        await(channel instanceof DuplexChannel duplex ? duplex.shutdownOutput() : channel.close());
    }

    private static void await(ChannelFuture operation) throws IOException {
        if (!operation.awaitUninterruptibly().isSuccess()) {
            throw new IOException(operation.cause());
        }
    }

    @Override
    public void close() {
        channel.close();
    }

    /// Puts the received bytes into the reader's queue, on the channel's event loop.
    private final class QueueingHandler extends SimpleChannelInboundHandler<ByteBuf> {

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            ctx.channel().config().setAutoRead(false)
                    .setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, ByteBuf bytes) {
            if (bytes.isReadable()) {
                received.add(ByteBuffer.wrap(ByteBufUtil.getBytes(bytes)));
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            if (received.isEmpty()) {
                ctx.read(); // the reader may still wait
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                received.add(END);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            received.add(END);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable failure) {
            ctx.close();
        }
    }
}
