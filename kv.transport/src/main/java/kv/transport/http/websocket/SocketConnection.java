package kv.transport.http.websocket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.spi.http.WebSocket;
import kv.api.spi.memory.MemoryBudget;
import kv.transport.netty.LingeringClose;
import kv.transport.netty.ReadGate;
import kv.transport.netty.Readiness;
import kv.transport.netty.Trimming;

/// A connection after its handshake. Its state is confined to the channel's event loop. Every write
/// is queued on that loop, so that the order is kept even if the sender changes threads.
public final class SocketConnection extends SimpleChannelInboundHandler<WebSocketFrame>
        implements WebSocket {

    /// Number of queued bytes above which the sender must pause.
    private static final int AHEAD_BYTES = 256 * 1024;
    /// Time for the client to receive the close frame of a connection that is broken off.
    private static final long BREAK_OFF_SECONDS = 5;

    /// The heap of a queued message besides its bytes.
    private static final int MESSAGE_BYTES = 32;

    private final Channel channel;
    private final Messages messages;
    private final Readiness readiness;
    private Queue<byte[]> unread = new ArrayDeque<>(0);
    /// The frames of an incomplete message; null if there is none.
    private ByteBuf fragments;
    private int maxMessageBytes;
    private Consumer<byte[]> receiver;
    private boolean midMessage;
    /// Whether the client has yet to send its first message, or the rest of a later one.
    private boolean messageDue = true;
    private boolean closing;

    /// Is told what happens to the client's messages. Called on the event loop.
    @FunctionalInterface
    public interface Messages {

        /// Called for each complete message, and each control frame between messages.
        void arrived();

        /// Whether the client may still send messages; otherwise the next one ends the connection.
        default boolean isAllowed() {
            return true;
        }

        /// Counts the memory of queued messages; returns false if there is no room for more.
        default boolean holds(long change) {
            return true;
        }

        /// Whether the receiver may get a message now; otherwise `granted` runs when it may.
        default boolean admits(int bytes, Runnable granted) {
            return true;
        }

        /// Called when the receiver gets a message.
        default void taken(int bytes) {
            // ignored by default: only needed to count memory
        }

        /// Called when the server sends something.
        default void answered() {
            // ignored by default: only needed to count memory
        }
    }

    /// Creates the connection, which does nothing before [#install].
    public SocketConnection(Channel channel, Messages messages) {
        this.channel = channel;
        this.messages = messages;
        readiness = new Readiness(channel.eventLoop(), AHEAD_BYTES);
    }

    /// Adds the handlers to the end of the pipeline.
    public void install(int maxBytes) {
        maxMessageBytes = maxBytes;
        var decoder = new WebSocket13FrameDecoder(WebSocketDecoderConfig.newBuilder()
                .maxFramePayloadLength(maxBytes).closeOnProtocolViolation(false).build());
        channel.pipeline().addLast(
                new WebSocket13FrameEncoder(false), new Trimming(decoder), decoder, this);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, WebSocketFrame frame) {
        if (closing) {
            return;
        }
        switch (frame) {
            case CloseWebSocketFrame close -> breakOff(WebSocketCloseStatus.NORMAL_CLOSURE);
            case PingWebSocketFrame ping ->
                    ctx.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
            case PongWebSocketFrame pong -> { }
            default -> onData(frame.content(), frame.isFinalFragment());
        }
        if (!messageDue) {
            messages.arrived();
        }
    }

    /// Joins the frames of a message. Netty's aggregator would keep an object for each of them.
    private void onData(ByteBuf data, boolean last) {
        messageDue = !last;
        if (data.readableBytes() + (fragments == null ? 0L : fragments.readableBytes())
                > maxMessageBytes) {
            breakOff(WebSocketCloseStatus.MESSAGE_TOO_BIG);
            return;
        }
        if (fragments != null || !last) {
            fragments = (fragments == null ? Unpooled.buffer(0, maxMessageBytes) : fragments)
                    .writeBytes(data);
        }
        if (last) {
            byte[] message = ByteBufUtil.getBytes(fragments == null ? data : fragments);
            fragments = null;
            unread.add(message);
            if (messages.holds(heldBytes(message))) {
                deliver();
            } else {
                breakOff(WebSocketCloseStatus.TRY_AGAIN_LATER);
            }
        }
    }

    /// The memory of a queued message. A large one has a reservation.
    private static int heldBytes(byte[] message) {
        return MESSAGE_BYTES + Math.min(message.length, MemoryBudget.FREE_BYTES);
    }

    @Override
    public void read(Consumer<byte[]> next) {
        receiver = next;
        channel.eventLoop().execute(this::deliver);
    }

    private void deliver() {
        if (!unread.isEmpty() && !messages.isAllowed()) {
            breakOff(WebSocketCloseStatus.POLICY_VIOLATION);
        }
        if (receiver != null && !unread.isEmpty()
                && messages.admits(unread.element().length, this::deliver)) {
            Consumer<byte[]> once = receiver;
            receiver = null;
            byte[] message = unread.remove();
            if (unread.isEmpty()) {
                unread = new ArrayDeque<>(0); // a queue never shrinks
            }
            messages.holds(-heldBytes(message));
            messages.taken(message.length);
            once.accept(message);
        }
        if (channel.isActive()) {
            ReadGate.of(channel).hold(channel, !unread.isEmpty());
        }
    }

    @Override
    public boolean ready() {
        return readiness.ready();
    }

    @Override
    public void onReady(Runnable action) {
        readiness.onReady(action);
    }

    @Override
    public void send(byte[] text, boolean last) {
        readiness.add(text.length);
        channel.eventLoop().execute(() -> {
            messages.answered();
            if (!closing) {
                channel.writeAndFlush(frame(Unpooled.wrappedBuffer(text), last))
                        .addListener(future -> readiness.remove(text.length));
            }
        });
    }

    private WebSocketFrame frame(ByteBuf text, boolean last) {
        boolean continues = midMessage;
        midMessage = !last;
        return continues ? new ContinuationWebSocketFrame(last, 0, text)
                : new TextWebSocketFrame(last, 0, text);
    }

    @Override
    public void close(boolean normal) {
        channel.eventLoop().execute(normal ? () -> closeNow(WebSocketCloseStatus.NORMAL_CLOSURE)
                : () -> breakOff(WebSocketCloseStatus.INTERNAL_SERVER_ERROR));
    }

    /// Closes the connection because the server stops. Called on the event loop.
    public void drain() {
        closeNow(WebSocketCloseStatus.ENDPOINT_UNAVAILABLE);
    }

    /// Closes with a deadline, because the close frame waits behind data that the client may never
    /// read.
    private void breakOff(WebSocketCloseStatus status) {
        if (!closing) {
            Future<?> deadline = channel.eventLoop()
                    .schedule(() -> channel.close(), BREAK_OFF_SECONDS, TimeUnit.SECONDS);
            onClose(() -> deadline.cancel(false));
            closeNow(status);
        }
    }

    private void closeNow(WebSocketCloseStatus status) {
        if (!closing) {
            closing = true;
            unread.clear();
            fragments = null;
            channel.writeAndFlush(new CloseWebSocketFrame(status))
                    .addListener(future -> LingeringClose.of(channel));
        }
    }

    @Override
    public void onClose(Runnable action) {
        channel.closeFuture().addListener(future -> action.run());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        switch (cause) {
            case CorruptedWebSocketFrameException invalid -> breakOff(invalid.closeStatus());
            case TooLongFrameException failure -> breakOff(WebSocketCloseStatus.MESSAGE_TOO_BIG);
            case IOException failure -> ctx.close();
            case CodecException error -> ctx.close();
            default -> ctx.fireExceptionCaught(cause).close();
        }
    }
}
