package kv.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kv.transport.netty.Trimming;

/// Waits for the first record of an accepted connection, and replaces itself in the pipeline by the
/// TLS handlers that suit it. On a port that also takes plain connections, it only removes itself
/// if the first byte is not the type of a handshake record. Confined to the channel's event loop.
final class FirstTlsRecordDecoder extends ByteToMessageDecoder {

    private static final byte HANDSHAKE_RECORD_TYPE = 22;
    private static final int LENGTH_OFFSET = 3;
    private static final int HEADER_BYTES = 5;
    private static final int MAX_RECORD_BYTES = 16 << 10;
    private static final long TIMEOUT_MS = 10_000;

    private final boolean acceptsPlaintext;
    private final Function<ByteBuf, SslHandler> tlsHandlerFactory;
    private final HandshakeCheck check;
    private Future<?> timeoutTask;
    private boolean postponed;

    /// @param tlsHandlerFactory creates the handler for a connection that begins with these bytes
    FirstTlsRecordDecoder(boolean acceptsPlaintext, Function<ByteBuf, SslHandler> tlsHandlerFactory,
            HandshakeCheck check) {
        this.acceptsPlaintext = acceptsPlaintext;
        this.tlsHandlerFactory = tlsHandlerFactory;
        this.check = check;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        if (!acceptsPlaintext) {
            startTimeout(ctx);
        }
    }

    private void startTimeout(ChannelHandlerContext ctx) {
        timeoutTask = ctx.executor().schedule(() -> {
            check.refuse(ctx, new SslHandshakeTimeoutException(
                    "handshake timed out after " + TIMEOUT_MS + "ms"));
            ctx.close();
        }, TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) {
        if (timeoutTask != null) {
            timeoutTask.cancel(false);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        boolean handshake = in.getByte(in.readerIndex()) == HANDSHAKE_RECORD_TYPE;
        if (handshake && isIncomplete(in)) {
            if (timeoutTask == null) {
                startTimeout(ctx);
            }
            return;
        }
        if (!ctx.channel().isActive()) {
            return;
        }
        if (handshake && !postponed) {
            postponed = true;
            decodeAfterNextPoll(ctx);
            return;
        }
        if (handshake || !acceptsPlaintext) {
            SslHandler tls = tlsHandlerFactory.apply(in);
            ctx.pipeline().addAfter(ctx.name(), null, check).addAfter(ctx.name(), null, tls)
                    .addAfter(ctx.name(), null, new Trimming(tls));
        }
        // Removing this handler passes the received bytes on to the next one.
        ctx.pipeline().remove(this);
    }

    /// A client that has given up while its ClientHello waited must cost no key exchange and no
    /// signature, and only the next poll shows the end of its stream. A timer that a task has set
    /// runs after that poll.
    private static void decodeAfterNextPoll(ChannelHandlerContext ctx) {
        ctx.executor().execute(() -> ctx.executor().schedule(() -> {
            if (!ctx.isRemoved()) {
                ctx.pipeline().fireChannelRead(Unpooled.EMPTY_BUFFER);
            }
        }, 0, TimeUnit.NANOSECONDS));
    }

    /// Whether more bytes of the first record are expected. An oversized record is not awaited; the
    /// TLS handler refuses it.
    private static boolean isIncomplete(ByteBuf in) {
        if (in.readableBytes() < HEADER_BYTES) {
            return true;
        }
        int length = in.getUnsignedShort(in.readerIndex() + LENGTH_OFFSET);
        return length <= MAX_RECORD_BYTES && in.readableBytes() < HEADER_BYTES + length;
    }
}
