package kv.transport.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/// Closes a connection so that its last response arrives. After a plain close with unread input the
/// kernel sends a reset, and the client may lose the response. So the server closes its sending
/// half first and gives the client half a second to close its own; what the client still sends is
/// discarded.
public final class LingeringClose extends ChannelInboundHandlerAdapter {

    private static final long LINGER_MS = 500;

    private LingeringClose() {
    }

    /// Closes the channel. The caller must have flushed its last write before.
    public static void of(Channel channel) {
        if (!channel.isActive() || !(channel instanceof DuplexChannel duplex)
                || duplex.isInputShutdown()) {
            channel.close();
            return;
        }
        ReadGate gate = ReadGate.of(channel);
        channel.pipeline().addFirst(new LingeringClose());
        gate.hold(channel, false);
        shutdownOutput(duplex);
        var timer = channel.eventLoop()
                .schedule(() -> channel.close(), LINGER_MS, TimeUnit.MILLISECONDS);
        // It would keep the closed connection in the heap, and wake the event loop for nothing.
        channel.closeFuture().addListener(closed -> timer.cancel(false));
    }

    /// Shuts down the sending half. Over TLS, close_notify is sent first: without it, clients would
    /// consider the response truncated.
    private static void shutdownOutput(DuplexChannel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls == null) {
            channel.shutdownOutput();
        } else {
            tls.closeOutbound().addListener(future -> channel.shutdownOutput());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ReferenceCountUtil.release(message);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            ctx.channel().close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ctx.channel().close();
    }
}
