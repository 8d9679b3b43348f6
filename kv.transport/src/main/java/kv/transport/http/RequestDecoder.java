package kv.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import java.util.List;
import java.util.Map;

/// Netty's decoder of requests, with work that is linear in the input. Confined to the channel's
/// event loop.
///
/// Netty searches an incomplete line from its start after each read, and copies the value of a
/// header field for each folded line (RFC 9112 §5.2). So, outside a body, it gets one line at a
/// time, once that is complete, and the folded lines are counted.
///
/// The lines of the arriving request count in its [RequestMemory]. Netty keeps room for the longest
/// line that it has seen, so its parser is replaced after a long one.
final class RequestDecoder extends ByteToMessageDecoder {

    /// The most folded lines in one request.
    static final int MAX_FOLDS = 32;

    private static final int CHUNK_BYTES = 64 * 1024;

    private static final int SHORT_LINE_BYTES = 4096;
    /// The heap of a header field besides its text.
    private static final int FIELD_BYTES = 128;

    private final int maxLineBytes;
    private final RequestMemory memory;
    /// Null after the request was refused.
    private Parser parser;
    /// The lines since the last head or piece of a body.
    private int lines;
    /// The memory of the arriving request's lines, and that of the longest one in the parser.
    private long heldBytes;
    private int longestLineBytes;
    /// Whether the last step has produced a head or a piece of a body, and more is to come.
    private boolean inBody;
    /// The unread bytes that are known to have no line feed; 0 unless Netty waits for one.
    private int searchedBytes;
    private int folds;
    /// The length of the line that Netty is reading, with its end.
    private int lineBytes;

    /// The reason why a request is refused while the memory for unread requests is full.
    static final class NoRoom extends DecoderException {
        private static final long serialVersionUID = 1L;
    }

    RequestDecoder(int maxHeaderBytes, RequestMemory memory) {
        maxLineBytes = maxHeaderBytes;
        this.memory = memory;
        parser = new Parser();
    }

    /// The memory of a request's line and header fields.
    static long headBytes(HttpRequest request) {
        long bytes = HttpSite.targetBytes(request.uri()) + request.method().name().length();
        for (var fields = request.headers().iteratorCharSequence(); fields.hasNext();) {
            Map.Entry<CharSequence, CharSequence> field = fields.next();
            bytes += FIELD_BYTES + field.getKey().length() + field.getValue().length();
        }
        return bytes;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
            throws Exception {
        if (parser == null) {
            in.skipBytes(in.readableBytes());
            return;
        }
        int start = in.readerIndex();
        int end = in.writerIndex();
        int lineFeed = inBody ? -1 : in.indexOf(start + searchedBytes, end, (byte) '\n');
        if (lineFeed >= 0 || searchedBytes == 0 || end - start > maxLineBytes) {
            decodeUpTo(lineFeed < 0 ? end : lineFeed + 1, ctx, in, out);
        }
        searchedBytes = in.readerIndex() == start && lineFeed < 0 ? end - start : 0;
        inBody = !out.isEmpty() && isFollowedByContent(out.getLast());
        if (!out.isEmpty()) {
            onPart(out);
        } else if (in.readerIndex() > start) {
            onLine(in.readerIndex() - start, in.getByte(start), out);
        }
    }

    private static boolean isFollowedByContent(Object part) {
        return part instanceof HttpRequest head
                ? !HttpUtil.isTransferEncodingChunked(head) : !(part instanceof LastHttpContent);
    }

    private void onPart(List<Object> out) {
        lines = 0;
        folds = 0;
        if (out.getLast() instanceof HttpObject part && part.decoderResult().isFailure()) {
            stop();
        } else if (out.getLast() instanceof LastHttpContent) {
            if (longestLineBytes > SHORT_LINE_BYTES) {
                parser = new Parser();
            }
            release();
        }
    }

    private void onLine(int bytes, byte first, List<Object> out) {
        if (first == '\r' || first == '\n') {
            return; // an empty line is not kept
        }
        if (isBlank(first) && ++folds > MAX_FOLDS) {
            refuse(new IllegalArgumentException("too many folded lines"), out);
        } else if (++lines > HttpSite.MAX_HEADER_FIELDS + 1) {
            refuse(new TooLongHttpHeaderException("too many header fields"), out);
        } else if (!hold(bytes)) {
            refuse(new NoRoom(), out);
        }
    }

    private boolean hold(int bytes) {
        long change = Math.max(0, bytes - longestLineBytes);
        longestLineBytes += (int) change;
        // The size of a chunk is only kept in the parser, and always is the first line.
        change += lines == 1 && heldBytes > 0 ? 0 : FIELD_BYTES + bytes;
        heldBytes += change;
        return memory.hold(change);
    }

    private void release() {
        memory.hold(-heldBytes);
        heldBytes = 0;
        longestLineBytes = 0;
    }

    private void refuse(Exception cause, List<Object> out) {
        var invalid = new DefaultFullHttpRequest(HttpVersion.HTTP_1_0, HttpMethod.GET, "/");
        invalid.setDecoderResult(DecoderResult.failure(cause));
        out.add(invalid);
        stop();
    }

    private void stop() {
        parser = null;
        release();
    }

    @Override
    protected void decodeLast(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
            throws Exception {
        super.decodeLast(ctx, in, out);
        if (parser != null) {
            parser.end(ctx, out);
        }
    }

    private void decodeUpTo(int limit, ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
            throws Exception {
        int end = in.writerIndex();
        in.writerIndex(limit);
        lineBytes = in.readableBytes();
        try {
            parser.decode(ctx, in, out);
        } finally {
            in.writerIndex(end);
        }
    }

    private static boolean isBlank(byte first) {
        return first == ' ' || first == '\t';
    }

    /// Netty's decoder, outside the pipeline.
    private final class Parser extends HttpRequestDecoder {

        Parser() {
            super(new HttpDecoderConfig().setMaxInitialLineLength(maxLineBytes)
                    .setMaxHeaderSize(maxLineBytes).setMaxChunkSize(CHUNK_BYTES)
                    .setAllowDuplicateContentLengths(true));
        }

        @Override
        protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
                throws Exception {
            super.decode(ctx, in, out);
        }

        void end(ChannelHandlerContext ctx, List<Object> out) throws Exception {
            decodeLast(ctx, Unpooled.EMPTY_BUFFER, out);
        }

        /// Refuses the request lines that only Netty accepts: with other blanks than one space
        /// between the words, or with the version in lower case.
        @Override
        protected HttpMessage createMessage(String[] words) throws Exception {
            int wordBytes = words[0].length() + words[1].length() + words[2].length();
            if (lineBytes != wordBytes + "  \r\n".length() || !words[2].startsWith("HTTP/")) {
                throw new IllegalArgumentException("malformed request line");
            }
            return super.createMessage(words);
        }
    }
}
