package kv.plugin.proxy.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;

/// Passes the bytes of one connection on to another, and reads no more while that one has not taken
/// them. When the source closes its sending half, this is passed on too, and the other side can
/// still respond. After an error both connections are closed.
///
/// Confined to the event loop that both connections share.
final class Relay extends ChannelInboundHandlerAdapter {

    static final int READ_BYTES = 16 * 1024;

    private final Channel source;
    private final Lane lane;
    /// The first buffer is being written, unless the relay has no partner yet.
    private final Queue<ByteBuf> unsent = new ArrayDeque<>(1);
    /// The relay of the other direction, whose source is the target of this one.
    private Relay partner;
    private boolean inputEnded;
    private boolean endPassedOn;

    Relay(Channel source, Lane lane) {
        this.source = source;
        this.lane = lane;
        source.config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(READ_BYTES))
                .setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    /// Begins to pass bytes on in both directions.
    void join(Relay other) {
        partner = other;
        other.partner = this;
        if (source.isOpen()) {
            sendNext();
        } else {
            close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws IOException {
        ByteBuf bytes = (ByteBuf) message;
        boolean large = bytes.readableBytes() >= READ_BYTES;
        send(bytes);
        if (large && unsent.isEmpty() && partner != null) {
            lane.splice(source, partner.source).ifPresent(this::send);
        }
    }

    private void send(ByteBuf bytes) {
        unsent.add(bytes);
        // Netty reads a socket to its end when the other side closes it, even during a pause.
        if (!lane.hold(bytes.capacity()) && unsent.size() > 1) {
            close();
        } else if (partner == null) {
            source.config().setAutoRead(false);
        } else if (unsent.size() == 1) {
            sendNext();
        }
    }

    private void sendNext() {
        while (!unsent.isEmpty()) {
            ChannelFuture written = partner.source.writeAndFlush(unsent.element().retain());
            if (!written.isSuccess()) {
                source.config().setAutoRead(false);
                written.addListener(done -> onWritten(done.isSuccess()));
                return;
            }
            removeFirst();
        }
        if (inputEnded) {
            passEndOn();
        } else if (!source.config().isAutoRead()) {
            source.config().setAutoRead(true);
        }
    }

    private void onWritten(boolean success) {
        if (success && !unsent.isEmpty()) {
            removeFirst();
            sendNext();
        } else {
            close();
        }
    }

    private void removeFirst() {
        ByteBuf bytes = unsent.remove();
        lane.hold(-bytes.capacity());
        bytes.release();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            onInputEnd();
        }
    }

    private void onInputEnd() {
        if (inputEnded) {
            return;
        }
        inputEnded = true;
        if (partner != null && partner.endPassedOn) {
            source.close();
        }
        if (partner != null && unsent.isEmpty()) {
            passEndOn();
        }
    }

    private void passEndOn() {
        endPassedOn = true;
        if (source.isOpen() && !partner.inputEnded
                && partner.source instanceof DuplexChannel target) {
            target.shutdownOutput();
        } else {
            partner.source.close();
        }
    }

    /// The bytes that have arrived are still passed on: not every transport can close one half.
    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        inputEnded = true;
        if (partner == null || unsent.isEmpty()) {
            close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        close();
    }

    private void close() {
        while (!unsent.isEmpty()) {
            removeFirst();
        }
        source.close();
        if (partner != null) {
            partner.source.close();
        }
    }
}
