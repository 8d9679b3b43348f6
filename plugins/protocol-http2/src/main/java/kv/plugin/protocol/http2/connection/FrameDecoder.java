package kv.plugin.protocol.http2.connection;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import kv.plugin.protocol.http2.connection.Counts.Reason;
import kv.plugin.protocol.http2.header.HeaderBlock;

/// Checks the format of each frame (RFC 9113 §6), decodes it, and passes its content to [Inbound].
/// Confined to the connection's event loop.
final class FrameDecoder {

    private static final int ACK = 1;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int PADDED = 8;
    private static final int PRIORITY = 0x20;

    private static final int PRIORITY_BYTES = 5;
    private static final int GOAWAY_BYTES = 8;

    private final Inbound inbound;
    private final HeaderBlock block = new HeaderBlock(Limits.HEADER_LIST_BYTES);
    private int blockStream;
    private int blockBytes;
    private boolean blockEndsStream;

    FrameDecoder(Inbound inbound) {
        this.inbound = inbound;
    }

    /// Whether a header block has begun and is not complete.
    boolean inHeaderBlock() {
        return block.isOpen();
    }

    /// Called when the connection has ended.
    void close() {
        block.discard();
    }

    /// Decodes one frame.
    ///
    /// @param id the stream, 0 for the connection
    /// @param payload only valid during the call
    /// @throws Http2Exception.StreamException if only the stream is affected
    void decode(int type, int flags, int id, ByteBuf payload) throws Http2Exception {
        if (block.isOpen() && type != Http2FrameTypes.CONTINUATION) {
            throw broken("a frame of type " + type + " in a header block");
        }
        switch (type) {
            case Http2FrameTypes.DATA -> data(flags, id, payload);
            case Http2FrameTypes.HEADERS -> headers(flags, id, payload);
            case Http2FrameTypes.PRIORITY -> priority(id, payload);
            case Http2FrameTypes.RST_STREAM -> {
                requireSize(Integer.BYTES, payload);
                inbound.reset(id);
            }
            case Http2FrameTypes.SETTINGS -> settings(flags, id, payload);
            case Http2FrameTypes.PUSH_PROMISE -> throw broken("a client pushes nothing");
            case Http2FrameTypes.PING -> ping(flags, id, payload);
            case Http2FrameTypes.GO_AWAY -> goAway(id, payload);
            case Http2FrameTypes.WINDOW_UPDATE -> {
                requireSize(Integer.BYTES, payload);
                inbound.windowUpdate(id, payload.readInt() & Integer.MAX_VALUE);
            }
            case Http2FrameTypes.CONTINUATION -> continuation(flags, id, payload);
            default -> inbound.frameWithoutEffect(); // unknown types are ignored (§5.5)
        }
    }

    private void data(int flags, int id, ByteBuf payload) throws Http2Exception {
        int frameBytes = payload.readableBytes();
        removePadding(flags, payload);
        inbound.data(id, payload, frameBytes, (flags & END_STREAM) != 0);
    }

    private void headers(int flags, int id, ByteBuf payload) throws Http2Exception {
        removePadding(flags, payload);
        if ((flags & PRIORITY) != 0) {
            if (payload.readableBytes() < PRIORITY_BYTES) {
                throw wrongSize(payload);
            }
            if (dependsOnItself(id, payload)) {
                throw broken("stream " + id + " depends on itself");
            }
        }
        blockStream = id;
        blockEndsStream = (flags & END_STREAM) != 0;
        fragment(flags, payload);
    }

    private void continuation(int flags, int id, ByteBuf payload) throws Http2Exception {
        if (!block.isOpen() || id != blockStream) {
            throw broken("a CONTINUATION without the HEADERS of stream " + id);
        }
        inbound.frameWithoutEffect();
        fragment(flags, payload);
    }

    private void fragment(int flags, ByteBuf payload) throws Http2Exception {
        if ((flags & END_HEADERS) != 0) {
            keepBlock(0);
            try {
                inbound.headers(blockStream, block.decode(blockStream, payload), blockEndsStream);
            } finally {
                block.finish();
            }
        } else if (!block.add(payload) || !keepBlock(block.keptBytes())) {
            throw new Abuse.Refusal(
                    Http2Error.ENHANCE_YOUR_CALM, Reason.HEADER_LIMIT, "header fields too large");
        }
    }

    /// Sets the memory of an incomplete header block. Flow control cannot make it wait.
    ///
    /// @return false if there is not enough
    private boolean keepBlock(int bytes) {
        inbound.unread().add(bytes - blockBytes);
        blockBytes = bytes;
        return bytes == 0 || !inbound.unread().blocks();
    }

    /// Priorities are deprecated and have no effect here (§5.3.2).
    private void priority(int id, ByteBuf payload) throws Http2Exception {
        if (id == 0) {
            throw broken("a PRIORITY for the connection");
        }
        if (payload.readableBytes() != PRIORITY_BYTES) {
            throw Http2Exception.streamError(
                    id, Http2Error.FRAME_SIZE_ERROR, "a PRIORITY of the wrong size");
        }
        if (dependsOnItself(id, payload)) {
            throw Http2Exception.streamError(
                    id, Http2Error.PROTOCOL_ERROR, "a stream depends on itself");
        }
        inbound.frameWithoutEffect();
    }

    /// Reads priority fields. RFC 7540 §5.3.1 does not permit a stream to depend on itself.
    private static boolean dependsOnItself(int id, ByteBuf payload) {
        int dependency = payload.readInt() & Integer.MAX_VALUE;
        payload.skipBytes(1); // weight
        return dependency == id;
    }

    private void settings(int flags, int id, ByteBuf payload) throws Http2Exception {
        requireConnection(id);
        boolean ack = (flags & ACK) != 0;
        if (payload.readableBytes() % Settings.BYTES != 0 || ack && payload.isReadable()) {
            throw wrongSize(payload);
        }
        if (ack) {
            inbound.settingsAcknowledged();
        } else {
            inbound.settings(payload);
        }
    }

    private void ping(int flags, int id, ByteBuf payload) throws Http2Exception {
        requireConnection(id);
        requireSize(Long.BYTES, payload);
        if ((flags & ACK) != 0) {
            inbound.pong(payload.readLong());
        } else {
            inbound.ping(payload.readLong());
        }
    }

    /// The client opens no more streams. It also closes the connection, so nothing is left to do.
    private void goAway(int id, ByteBuf payload) throws Http2Exception {
        requireConnection(id);
        if (payload.readableBytes() < GOAWAY_BYTES) {
            throw wrongSize(payload);
        }
        inbound.frameWithoutEffect();
    }

    private static void removePadding(int flags, ByteBuf payload) throws Http2Exception {
        if ((flags & PADDED) == 0) {
            return;
        }
        if (!payload.isReadable()) {
            throw wrongSize(payload);
        }
        int padding = payload.readUnsignedByte();
        if (padding > payload.readableBytes()) {
            throw broken("more padding than payload");
        }
        payload.writerIndex(payload.writerIndex() - padding);
    }

    private static void requireConnection(int id) throws Http2Exception {
        if (id != 0) {
            throw broken("a frame of the connection for stream " + id);
        }
    }

    private static void requireSize(int bytes, ByteBuf payload) throws Http2Exception {
        if (payload.readableBytes() != bytes) {
            throw wrongSize(payload);
        }
    }

    private static Http2Exception wrongSize(ByteBuf payload) {
        return new Http2Exception(Http2Error.FRAME_SIZE_ERROR,
                "a frame with a payload of " + payload.readableBytes() + " bytes");
    }

    private static Http2Exception broken(String text) {
        return new Http2Exception(Http2Error.PROTOCOL_ERROR, text);
    }
}
