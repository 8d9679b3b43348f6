package kv.plugin.protocol.http2.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import kv.api.spi.memory.MemoryBudget;
import kv.plugin.protocol.http2.connection.Counts.Reason;
import kv.plugin.protocol.http2.header.RequestFields;
import kv.plugin.protocol.http2.header.RequestHead;
import kv.transport.netty.ConnectionMemory;
import kv.transport.netty.LingeringClose;
import kv.transport.netty.TcpTransport;
import kv.transport.netty.UnsentBytes;
import kv.transport.tls.TlsConnections;

/// One HTTP/2 connection: the handler in the channel's pipeline that sets up the connection, passes
/// bytes to the [FrameReader] and closes the connection. Confined to the channel's event loop.
public final class Connection extends ChannelInboundHandlerAdapter {

    private static final System.Logger LOG = System.getLogger(Connection.class.getName());

    /// The content of the ping after the first GOAWAY of a shutdown.
    private static final long STOP_PING = 1;

    private final Port port;
    private final String peer;
    private final Optional<String> commonName;
    private final HeldRequests held;
    private final HalfClosedStreams halfClosed;
    private Outbound outbound;
    private Inbound inbound;
    private FrameReader reader;
    private Watchdog watchdog;
    private Deadlines deadlines;
    private ChannelHandlerContext ctx;
    private Stage stage = Stage.SERVING;

    private enum Stage {
        SERVING,
        /// The client was asked to send no more requests, but those on their way are accepted.
        ANNOUNCED,
        /// The connection accepts no more requests, but completes those that have begun.
        DRAINING,
        /// Likewise, but it no longer waits for responses that may be idle.
        HURRYING,
        ENDED
    }

    /// @param port the settings that all connections of a port share
    public Connection(Port port, Channel channel) {
        this.port = port;
        peer = text(channel.remoteAddress());
        commonName = TlsConnections.commonName(channel);
        halfClosed = new HalfClosedStreams(port.limits().halfClosedStreams());
        held = new HeldRequests(channel.config().getWriteBufferHighWaterMark());
    }

    /// Settings that all connections of a port share.
    ///
    /// @param limits the limits of each connection
    /// @param streams creates the stream that serves a request
    /// @param counts the metrics of refused connections and streams
    /// @param openStreams the number of streams of all connections
    /// @param wideWindows the budget for the receive windows of far clients
    public record Port(Limits limits, StreamFactory streams, Counts counts,
            PortStreams openStreams, MemoryBudget wideWindows) {

        /// Creates the settings of a port that has no streams yet.
        public Port(Limits limits, StreamFactory streams, Counts counts) {
            this(limits, streams, counts, new PortStreams(),
                    new MemoryBudget(limits.wideWindowsBytes()));
        }
    }

    private static String text(SocketAddress address) {
        return address instanceof InetSocketAddress inet
                ? NetUtil.toSocketAddressString(inet) : String.valueOf(address);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        ctx = context;
        if (ctx.pipeline().get(UnsentBytes.class) == null) { // after an upgrade it is there
            ctx.pipeline().addBefore(
                    ctx.name(), null, new UnsentBytes(port.limits().memory().responses()));
        }
        if (ctx.channel().config().getRecvByteBufAllocator()
                instanceof MaxMessagesRecvByteBufAllocator reads) {
            reads.maxMessagesPerRead(Limits.READS_IN_TURN);
        }
        TcpTransport.limitUnsent(ctx.channel(), Limits.SOCKET_AHEAD_BYTES);
        outbound = new Outbound(this, ctx, new QueuedBytes(port.limits().memory().responses()));
        inbound = new Inbound(this, outbound, port, ConnectionMemory.accountOf(ctx.channel()));
        reader = new FrameReader(ctx.alloc(), new FrameDecoder(inbound));
        watchdog = new Watchdog(port.limits());
        deadlines = new Deadlines(loop(), inbound);
        greet();
    }

    /// Sends the server's SETTINGS (RFC 9113 §3.4) and enlarges the connection's receive window.
    private void greet() {
        long streams = port.limits().maxStreams();
        boolean limited = streams > 0 && streams < 0xFFFF_FFFFL;
        ByteBuf out = outbound.frame(Http2FrameTypes.SETTINGS, 0, 0, limited ? 18 : 12);
        out.writeShort(4).writeInt(port.limits().streamWindowBytes());
        out.writeShort(6).writeInt(Limits.HEADER_LIST_BYTES);
        if (limited) {
            out.writeShort(3).writeInt((int) streams);
        }
        outbound.frame(Http2FrameTypes.WINDOW_UPDATE, 0, 0, Integer.BYTES)
                .writeInt(Limits.RECEIVE_WINDOW_BYTES - 0xFFFF);
    }

    /// Serves a request that arrived with an upgrade from HTTP/1.1 (RFC 7540 §3.2), as stream 1.
    ///
    /// @param settings the client's initial settings, encoded as in a SETTINGS frame
    /// @param fields names and values of the request's fields, alternating, pseudo-header fields
    ///         first
    public void upgraded(byte[] settings, CharSequence... fields) {
        try {
            inbound.apply(Unpooled.wrappedBuffer(settings));
            inbound.upgraded(RequestFields.of(fields));
        } catch (Http2Exception e) {
            end(e.error(), Reason.PROTOCOL_ERROR, e.getMessage());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (stage == Stage.ENDED) {
            ((ByteBuf) message).release();
            return;
        }
        outbound.beginRead();
        watchdog.heard();
        reader.add((ByteBuf) message);
        while (stage != Stage.ENDED && !readFrames()) {
            continue;
        }
    }

    /// Reads all complete frames.
    ///
    /// @return false after a stream error, when more frames may follow
    private boolean readFrames() {
        try {
            return readUntilStreamError();
        } catch (Abuse.Refusal e) {
            end(e.error(), e.reason(), e.getMessage());
        } catch (Http2Exception e) {
            end(e.error(), Reason.PROTOCOL_ERROR, e.getMessage());
        }
        return true;
    }

    private boolean readUntilStreamError() throws Http2Exception {
        try {
            reader.read();
            return true;
        } catch (Http2Exception.StreamException e) {
            inbound.streamError(e);
            return false;
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reader.trim();
        outbound.flush();
    }

    /// Closes the connection because of a client error: sends GOAWAY with the error code, ends all
    /// streams, and closes the channel once the GOAWAY is sent.
    void end(Http2Error error, Reason reason, String text) {
        if (stage == Stage.ENDED) {
            return;
        }
        port.counts().refused(reason);
        LOG.log(System.Logger.Level.DEBUG, () -> "ending the connection of " + peer + ": " + text);
        goAway(inbound.lastServedId(), error, text);
        stage = Stage.ENDED;
        outbound.flush();
        inbound.close();
        reader.close(); // its bytes no longer count, and the channel stays open for a while
        Channel channel = ctx.channel();
        ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(
                (ChannelFutureListener) sent -> LingeringClose.of(channel));
        // Without this timeout, a client that reads nothing would keep the connection open forever.
        loop().schedule(() -> channel.close(), Limits.LAST_WRITE_MS, TimeUnit.MILLISECONDS);
    }

    private void goAway(int lastId, Http2Error error, String text) {
        byte[] reason = text == null ? new byte[0] : text.getBytes(StandardCharsets.US_ASCII);
        ByteBuf out = outbound.frame(Http2FrameTypes.GO_AWAY, 0, 0, 8 + reason.length);
        out.writeInt(lastId).writeInt((int) error.code()).writeBytes(reason);
    }

    /// Begins a graceful shutdown (RFC 9113 §6.8). The first GOAWAY refuses no request. When the
    /// client has answered the ping behind it, all its requests have arrived, and the second GOAWAY
    /// names the last one. The connection is closed after the responses that end by themselves.
    /// Called on the event loop.
    public void drain() {
        if (stage == Stage.SERVING) {
            stage = Stage.ANNOUNCED;
            goAway(Integer.MAX_VALUE, Http2Error.NO_ERROR, "");
            outbound.frame(Http2FrameTypes.PING, 0, 0, Long.BYTES).writeLong(STOP_PING);
        }
    }

    /// Called when the client has answered a ping.
    void pong(long data) {
        if (stage == Stage.ANNOUNCED && data == STOP_PING) {
            serveNoMore();
            streamEnded();
        }
    }

    private void serveNoMore() {
        stage = Stage.DRAINING;
        inbound.serveNoMore();
        goAway(inbound.lastServedId(), Http2Error.NO_ERROR, "");
    }

    /// After [#drain], stops waiting for the answer to the ping and for responses that may be idle.
    /// Called on the event loop.
    public void hurry() {
        if (stage == Stage.ANNOUNCED) {
            serveNoMore();
        }
        if (stage == Stage.DRAINING) {
            stage = Stage.HURRYING;
            closeIfDrained(Channel::close); // an idle client may never close its side
        }
    }

    /// Called when a stream has ended and was removed from the table of streams.
    void streamEnded() {
        if (stage == Stage.DRAINING || stage == Stage.HURRYING) {
            closeIfDrained(LingeringClose::of);
        }
    }

    private void closeIfDrained(Consumer<Channel> close) {
        boolean hurries = stage == Stage.HURRYING;
        if (!inbound.hasStream(stream -> !stream.endless() && !(hurries && stream.mayIdle()))) {
            stage = Stage.ENDED;
            outbound.flush();
            ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(
                    (ChannelFutureListener) sent -> close.accept(sent.channel()));
        }
    }

    /// Checks the time limits of the connection. Called once a second.
    public void tick() {
        if (stage != Stage.ENDED) {
            inbound.windows().tick();
            watchdog.tick(this, reader, outbound);
            flushed();
        }
    }

    /// Whether there are so many unsent response bytes that further requests should wait.
    public boolean overloaded() {
        return held.overloaded(outbound);
    }

    /// Queues the request of a stream until the connection is no longer [#overloaded]. If the
    /// stream ends before that, the request is dropped.
    ///
    /// @return false if the queue is full
    public boolean hold(Stream stream, Runnable request) {
        return held.add(stream, request);
    }

    /// Called after each flush: runs queued requests if the connection is no longer overloaded.
    void flushed() {
        if (stage != Stage.ENDED) {
            held.resume(outbound);
        }
        if (stage != Stage.ENDED) {
            inbound.windows().giveBack();
        }
    }

    Stream make(RequestHead head) {
        return port.streams().open(head, this);
    }

    HeldRequests held() {
        return held;
    }

    void responseEnded(Stream stream) {
        inbound.responseEnded(stream);
    }

    void reset(Stream stream, Http2Error error) {
        inbound.reset(stream, error);
    }

    void expire(Stream stream) {
        inbound.expire(stream);
    }

    Inbound inbound() {
        return inbound;
    }

    Limits limits() {
        return port.limits();
    }

    /// The streams that the client has half-closed and whose responses do not end on their own.
    public HalfClosedStreams halfClosed() {
        return halfClosed;
    }

    Deadlines deadlines() {
        return deadlines;
    }

    Outbound outbound() {
        return outbound;
    }

    Counts counts() {
        return port.counts();
    }

    /// The event loop that owns the connection.
    public EventLoop loop() {
        return ctx.channel().eventLoop();
    }

    /// The client's address, such as `127.0.0.1:41022`.
    public String peer() {
        return peer;
    }

    /// The common name in the client's verified certificate; empty if the client has presented
    /// none.
    public Optional<String> commonName() {
        return commonName;
    }

    /// The channel of the connection, which has the TLS state.
    public Channel channel() {
        return ctx.channel();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stage = Stage.ENDED;
        held.clear();
        inbound.close();
        outbound.close();
        reader.close();
        watchdog.close();
        deadlines.close();
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
        if (cause instanceof Error broken) {
            Thread loop = Thread.currentThread();
            loop.getUncaughtExceptionHandler().uncaughtException(loop, broken);
        } else if (!(cause instanceof IOException || cause.getCause() instanceof SSLException)) {
            // Neither a cut connection nor an invalid TLS record, so the fault is ours.
            LOG.log(System.Logger.Level.WARNING, "HTTP/2 connection failed", cause);
        }
    }
}
