package kv.plugin.protocol.http2.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.charset.StandardCharsets;
import kv.transport.netty.Trimming;

/// Checks the connection preface, cuts the bytes that follow into frames, and passes each complete
/// frame to the [FrameDecoder]. Confined to the connection's event loop.
final class FrameReader {

    private static final byte[] PREFACE =
            "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final int HEAD_BYTES = 9;
    private static final int TYPE_AT = 3;
    private static final int FLAGS_AT = 4;
    private static final int STREAM_AT = 5;

    private final ByteBufAllocator allocator;
    private final FrameDecoder decoder;
    private ByteBuf arrived = Unpooled.EMPTY_BUFFER;

    /// The bytes after those in `arrived`. Empty between two reads from the socket.
    private ByteBuf following = Unpooled.EMPTY_BUFFER;
    private int prefaceRead;
    private boolean greeted;
    private boolean progressed;

    FrameReader(ByteBufAllocator allocator, FrameDecoder decoder) {
        this.allocator = allocator;
        this.decoder = decoder;
    }

    /// Adds bytes that have arrived, and takes ownership of them. [#read] must follow.
    void add(ByteBuf bytes) {
        following = bytes;
    }

    /// Reads all complete frames. After a stream error it must be called again to read the frames
    /// that follow.
    void read() throws Http2Exception {
        do {
            if (prefaceRead < PREFACE.length) {
                readPreface();
            }
            while (arrived.readableBytes() >= HEAD_BYTES && readFrame()) {
                continue;
            }
        } while (takeFollowing());
    }

    /// Continues with the following bytes. Only those that complete a frame are copied.
    ///
    /// @return false if there are none
    private boolean takeFollowing() {
        if (!arrived.isReadable()) {
            arrived.release();
            arrived = following;
            following = Unpooled.EMPTY_BUFFER;
            return arrived != following;
        }
        if (!following.isReadable()) {
            following.release();
            following = Unpooled.EMPTY_BUFFER;
            return false;
        }
        int needed = HEAD_BYTES + (arrived.readableBytes() < HEAD_BYTES
                ? 0 : arrived.getUnsignedMedium(arrived.readerIndex()));
        int missing = needed - arrived.readableBytes();
        if (!arrived.isWritable(missing) || arrived.refCnt() > 1) {
            ByteBuf frame = allocator.buffer(needed).writeBytes(arrived);
            arrived.release();
            arrived = frame;
        }
        arrived.writeBytes(following, Math.min(missing, following.readableBytes()));
        return true;
    }

    private void readPreface() throws Http2Exception {
        while (arrived.isReadable() && prefaceRead < PREFACE.length) {
            if (arrived.readByte() != PREFACE[prefaceRead++]) {
                throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "no HTTP/2 preface");
            }
        }
    }

    /// Reads the next frame.
    ///
    /// @return false if the frame is incomplete
    private boolean readFrame() throws Http2Exception {
        int start = arrived.readerIndex();
        int length = arrived.getUnsignedMedium(start);
        int type = arrived.getUnsignedByte(start + TYPE_AT);
        if (!greeted && type != Http2FrameTypes.SETTINGS) {
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "the first frame is not SETTINGS");
        }
        greeted = true;
        if (length > Limits.FRAME_BYTES) {
            throw new Http2Exception(
                    Http2Error.FRAME_SIZE_ERROR, "a frame of " + length + " bytes");
        }
        int end = start + HEAD_BYTES + length;
        int all = arrived.writerIndex();
        if (all < end) {
            return false;
        }
        // The decoder sees only the payload. Whatever it leaves unread is skipped.
        arrived.setIndex(start + HEAD_BYTES, end);
        try {
            decoder.decode(type, arrived.getUnsignedByte(start + FLAGS_AT),
                    arrived.getInt(start + STREAM_AT) & Integer.MAX_VALUE, arrived);
        } finally {
            arrived.setIndex(end, all);
        }
        progressed |= !decoder.inHeaderBlock();
        return true;
    }

    /// Called after the last read of a turn, so that an incomplete frame does not keep the whole
    /// buffer in which it has arrived.
    void trim() {
        if (arrived.capacity() > HEAD_BYTES + Limits.FRAME_BYTES) {
            arrived = Trimming.trimmed(arrived);
        }
    }

    /// The memory of an incomplete frame.
    int keptBytes() {
        return arrived.capacity();
    }

    /// Whether a frame or header block has been incomplete since the last call of this method.
    boolean stuck() {
        boolean stuck = !progressed && (arrived.isReadable() || decoder.inHeaderBlock());
        progressed = false;
        return stuck;
    }

    /// Releases the buffers.
    void close() {
        decoder.close();
        arrived.release();
        following.release();
        arrived = Unpooled.EMPTY_BUFFER;
        following = Unpooled.EMPTY_BUFFER;
    }
}
