package kv.plugin.protocol.http2.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.codec.http2.Http2FrameTypes;
import kv.plugin.protocol.http2.header.Fields;
import kv.plugin.protocol.http2.header.HeaderWriter;
import kv.transport.netty.Trimming;

/// Sends the frames of a connection. All frames of one event-loop turn are joined in one buffer,
/// which is written and flushed once, at the end of the read or of the turn's tasks.
///
/// Fairness: a body that fits one frame and the flow-control windows is written at once. Larger
/// ones are queued in their stream ([Sending]), and streams with queued bytes send one frame each
/// in turn ([SendOrder]), only while the socket's queue is short. So a large response neither
/// delays small ones nor fills the socket's queue.
///
/// Confined to the connection's event loop.
final class Outbound implements Runnable {

    private static final int HEAD_BYTES = 9;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int SMALLEST_BUFFER = 1024;

    private final Connection connection;
    private final ChannelHandlerContext ctx;
    private final HeaderWriter headers = new HeaderWriter();
    private final QueuedBytes queued;
    /// Streams that have queued bytes and an open window, in the order in which they send. A stream
    /// that ends is removed immediately. Otherwise a client that keeps the connection's window
    /// closed could add ended streams without limit.
    private final SendOrder waiting = new SendOrder(System.nanoTime());
    private ByteBuf turn;
    private int bufferBytes = SMALLEST_BUFFER;
    private long window = 0xFFFF;
    private long writtenBytes;
    private boolean flushQueued;
    private boolean awaitingSocket;
    private boolean answered;

    Outbound(Connection connection, ChannelHandlerContext ctx, QueuedBytes queued) {
        this.queued = queued;
        this.connection = connection;
        this.ctx = ctx;
    }

    HeaderWriter headers() {
        return headers;
    }

    /// The connection's send window in bytes.
    long window() {
        return window;
    }

    void addWindow(long increment) {
        window += increment;
        if (!waiting.isEmpty()) {
            touch();
        }
    }

    /// Whether a part of a response was sent since the last call.
    boolean takeAnswered() {
        boolean was = answered;
        answered = false;
        return was;
    }

    /// The bytes that are queued in streams.
    QueuedBytes queued() {
        return queued;
    }

    /// Number of bytes that wait for the socket or for the connection's window, but not for that
    /// of their stream.
    long unsentBytes() {
        return queued.sendableBytes() + ahead();
    }

    /// Number of bytes that the socket has accepted since the connection began. Includes the
    /// beginning of a large buffer, which a slow client may take a long time to read.
    long takenBytes() {
        ChannelOutboundBuffer socket = ctx.channel().unsafe().outboundBuffer();
        return writtenBytes - inSocket() + (socket == null ? 0 : socket.currentProgress());
    }

    private long ahead() {
        return (turn == null ? 0 : turn.readableBytes()) + inSocket();
    }

    private long inSocket() {
        ChannelOutboundBuffer socket = ctx.channel().unsafe().outboundBuffer();
        return socket == null ? 0 : socket.totalPendingWriteBytes();
    }

    /// Writes the header of a frame.
    ///
    /// @return the buffer; the caller must immediately write exactly `length` bytes of payload to
    ///         it
    ByteBuf frame(int type, int flags, int streamId, int length) {
        ByteBuf out = room(HEAD_BYTES + length);
        // Two calls write the nine bytes of the header: three for the length, one for the type, one
        // for the flags, and four for the stream.
        out.writeLong((long) length << 40 | (long) type << 32 | (long) flags << 24
                | streamId >>> Byte.SIZE);
        out.writeByte(streamId);
        return out;
    }

    private ByteBuf room(int bytes) {
        if (turn != null && turn.readableBytes() + bytes > Limits.SOCKET_AHEAD_BYTES) {
            writtenBytes += turn.readableBytes();
            ctx.write(turn, ctx.voidPromise());
            turn = null;
        }
        if (turn == null) {
            turn = ctx.alloc().ioBuffer(Math.max(bufferBytes, bytes));
        }
        touch();
        return turn;
    }

    /// Writes a header block, split into CONTINUATION frames if it does not fit one frame.
    void headers(int streamId, Fields fields, boolean end) {
        answered = true;
        ByteBuf out = frame(Http2FrameTypes.HEADERS,
                END_HEADERS | (end ? END_STREAM : 0), streamId, 0);
        int start = out.writerIndex();
        headers.begin(out);
        fields.writeTo(headers);
        int length = out.writerIndex() - start;
        if (length <= Limits.FRAME_BYTES) {
            out.setMedium(start - HEAD_BYTES, length);
        } else {
            split(out, start, streamId);
        }
    }

    private static void split(ByteBuf out, int start, int streamId) {
        ByteBuf block = out.copy(start, out.writerIndex() - start);
        out.setMedium(start - HEAD_BYTES, Limits.FRAME_BYTES);
        out.setByte(start - HEAD_BYTES + 4, out.getByte(start - HEAD_BYTES + 4) & ~END_HEADERS);
        out.writerIndex(start + Limits.FRAME_BYTES);
        block.skipBytes(Limits.FRAME_BYTES);
        while (block.isReadable()) {
            int length = Math.min(block.readableBytes(), Limits.FRAME_BYTES);
            out.writeMedium(length);
            out.writeByte(Http2FrameTypes.CONTINUATION);
            out.writeByte(length == block.readableBytes() ? END_HEADERS : 0);
            out.writeInt(streamId);
            out.writeBytes(block, length);
        }
        block.release();
    }

    /// Whether `length` bytes can be sent immediately in one DATA frame.
    boolean fits(Sending sending, int length) {
        return sending.isEmpty() && length <= Limits.FRAME_BYTES && length <= window
                && length <= sending.window() && ahead() < Limits.SOCKET_AHEAD_BYTES;
    }

    /// Writes the header of a DATA frame whose payload [#fits].
    ///
    /// @return the buffer for the payload
    ByteBuf data(Stream stream, int length, boolean end) {
        answered = true;
        window -= length;
        stream.sending().addWindow(-length);
        return frame(Http2FrameTypes.DATA, end ? END_STREAM : 0, stream.id(), length);
    }

    /// Queues bytes in their stream, which takes ownership of them.
    void enqueue(Stream stream, ByteBuf piece) {
        stream.sending().add(piece);
        list(stream);
    }

    /// Adds a stream to those that wait to send, if it has queued bytes and its window is open.
    /// Called after each change of either.
    void list(Stream stream) {
        Sending sending = stream.sending();
        queued.onStreamChange(sending);
        if (!sending.isEmpty() && sending.window() > 0 && waiting.add(stream, System.nanoTime())) {
            touch();
        }
    }

    /// Discards the queued bytes of a stream.
    void discard(Stream stream) {
        waiting.onEnd(stream);
        stream.sending().discard();
        queued.onStreamChange(stream.sending());
    }

    /// Schedules a flush that runs after the event loop's current tasks, unless one is scheduled.
    void touch() {
        if (!flushQueued) {
            flushQueued = true;
            ctx.executor().execute(this);
        }
    }

    /// Called when a read begins. A flush follows at the end of the read, so no separate task is
    /// needed for it.
    void beginRead() {
        flushQueued = true;
    }

    @Override
    public void run() {
        flush();
    }

    /// Sends queued bytes of the streams as far as possible, then writes and flushes the buffer.
    void flush() {
        flushQueued = true;
        sendWaiting();
        flushQueued = false;
        ByteBuf full = turn != null && inSocket() > 0 ? Trimming.trimmed(turn) : turn;
        turn = null; // before the write, which may call this method again
        writtenBytes += full == null ? 0 : full.readableBytes();
        boolean more = !waiting.isEmpty() && window > 0 && !awaitingSocket;
        if (more) {
            awaitingSocket = true;
            ByteBuf last = full == null ? ctx.alloc().ioBuffer(0) : full;
            ctx.writeAndFlush(last).addListener((ChannelFutureListener) written -> {
                awaitingSocket = false;
                touch();
            });
        } else if (full != null) {
            bufferBytes = Math.max(SMALLEST_BUFFER, full.readableBytes());
            ctx.writeAndFlush(full, ctx.voidPromise());
        }
        connection.flushed();
    }

    private void sendWaiting() {
        if (maySendFrame()) {
            // A buffer that grows step by step is copied each time.
            long bytes = Math.min(Math.min(queued.sendableBytes(), window) + SMALLEST_BUFFER,
                    Limits.SOCKET_AHEAD_BYTES - ahead());
            room((int) bytes).ensureWritable((int) bytes);
        }
        while (maySendFrame()) {
            Stream stream = waiting.removeNext(System.nanoTime());
            sendFrame(stream);
            list(stream);
        }
    }

    private boolean maySendFrame() {
        return window > 0 && !waiting.isEmpty()
                && ahead() + HEAD_BYTES + Limits.FRAME_BYTES <= Limits.SOCKET_AHEAD_BYTES;
    }

    private void sendFrame(Stream stream) {
        Sending sending = stream.sending();
        int length = (int) Math.min(Math.min(sending.bytes(), Limits.FRAME_BYTES),
                Math.min(window, sending.window()));
        if (length <= 0) {
            return;
        }
        boolean last = length == sending.bytes() && sending.ends();
        boolean endsHere = last && sending.trailers() == null;
        ByteBuf out = frame(Http2FrameTypes.DATA, endsHere ? END_STREAM : 0, stream.id(), length);
        answered = true;
        window -= length;
        sending.move(length, out);
        queued.onStreamChange(sending);
        waiting.onSent(stream, length);
        stream.moved(length);
        stream.sentWaiting(length);
        if (last) {
            stream.finish();
        }
    }

    /// Called when the connection has ended.
    void close() {
        if (turn != null) {
            turn.release();
            turn = null;
        }
        waiting.clear();
    }
}
