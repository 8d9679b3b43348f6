package kv.plugin.protocol.http2.header;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;

/// Joins the fragments of a header block and decodes it (HPACK, RFC 7541). Reused for all blocks of
/// a connection; confined to its event loop.
public final class HeaderBlock {

    private static final HeaderLog LOG = HeaderLog.of(System.getenv("GODEBUG"), System.err);

    private final RequestFields fields = new RequestFields();
    private final Decoder decoder;
    private final int maxBytes;
    /// The fragments of an incomplete block; else null.
    private ByteBuf fragments;

    /// @param maxBytes largest block, before and after decompression
    public HeaderBlock(int maxBytes) {
        this.maxBytes = maxBytes;
        decoder = new Decoder();
    }

    /// Decodes into the connection's [RequestFields].
    private final class Decoder extends DefaultHttp2HeadersDecoder {

        Decoder() {
            super(false, maxBytes);
        }

        @Override
        protected Http2Headers newHeaders() {
            return fields.begin();
        }
    }

    /// Whether a block has begun and is not complete.
    public boolean isOpen() {
        return fragments != null;
    }

    /// The memory of an incomplete block.
    public int keptBytes() {
        return fragments == null ? 0 : fragments.capacity();
    }

    /// Adds a fragment that is not the last one.
    ///
    /// @return false if the block exceeds the limit
    public boolean add(ByteBuf fragment) {
        if (fragments == null) {
            fragments = Unpooled.buffer(fragment.readableBytes());
        }
        fragments.writeBytes(fragment);
        return fragments.readableBytes() <= maxBytes;
    }

    /// Drops an incomplete block.
    public void discard() {
        fragments = null;
    }

    /// Decodes the block, which ends with this fragment.
    ///
    /// @return the fields; valid until [#finish]
    /// @throws Http2Exception.StreamException if they exceed the limit
    public RequestFields decode(int streamId, ByteBuf last) throws Http2Exception {
        ByteBuf whole = fragments == null ? last : fragments.writeBytes(last);
        fragments = null;
        fields.setEncodedBytes(whole.readableBytes());
        decoder.decodeHeaders(streamId, whole);
        if (fields.tooMany()) {
            throw Http2Exception.headerListSizeError(
                    streamId, Http2Error.PROTOCOL_ERROR, true, "too many header fields");
        }
        if (LOG != null) {
            fields.print(LOG);
        }
        return fields;
    }

    /// Called when the decoded block was used or refused. Keeps it only if it is small, for the
    /// next request to share.
    public void finish() {
        fields.forgetIfLarge();
    }
}
