package kv.transport.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;

/// Netty's decoder of requests, with work that is linear in the input. Confined to the channel's
/// event loop.
///
/// Netty searches an incomplete line from its start after each read, and copies the value of a
/// header field for each folded line (RFC 9112 §5.2). So, outside a body, it gets one line at a
/// time, once that is complete, and the folded lines are counted.
final class RequestDecoder extends HttpRequestDecoder {

    /// The most folded lines in one request.
    static final int MAX_FOLDS = 32;

    private static final int CHUNK_BYTES = 64 * 1024;

    private final int maxLineBytes;
    /// Whether the last step has produced a head or a piece of a body, and more is to come.
    private boolean inBody;
    /// The unread bytes that are known to have no line feed; 0 unless Netty waits for one.
    private int searchedBytes;
    private int folds;
    /// The length of the line that Netty is reading, with its end.
    private int lineBytes;

    RequestDecoder(int maxHeaderBytes) {
        super(new HttpDecoderConfig().setMaxInitialLineLength(maxHeaderBytes)
                .setMaxHeaderSize(maxHeaderBytes).setMaxChunkSize(CHUNK_BYTES)
                .setAllowDuplicateContentLengths(true));
        maxLineBytes = maxHeaderBytes;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
            throws Exception {
        if (folds > MAX_FOLDS) {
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
        inBody = !out.isEmpty() && !(out.getLast() instanceof LastHttpContent);
        if (!out.isEmpty()) {
            folds = 0;
        } else if (in.readerIndex() > start && isBlank(in.getByte(start))) {
            countFold(out);
        }
    }

    private void decodeUpTo(int limit, ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
            throws Exception {
        int end = in.writerIndex();
        in.writerIndex(limit);
        lineBytes = in.readableBytes();
        try {
            super.decode(ctx, in, out);
        } finally {
            in.writerIndex(end);
        }
    }

    /// Refuses the request lines that only Netty accepts: with other blanks than one space between
    /// the words, or with the version in lower case.
    @Override
    protected HttpMessage createMessage(String[] words) throws Exception {
        int wordBytes = words[0].length() + words[1].length() + words[2].length();
        if (lineBytes != wordBytes + "  \r\n".length() || !words[2].startsWith("HTTP/")) {
            throw new IllegalArgumentException("malformed request line");
        }
        return super.createMessage(words);
    }

    private static boolean isBlank(byte first) {
        return first == ' ' || first == '\t';
    }

    private void countFold(List<Object> out) {
        folds++;
        if (folds > MAX_FOLDS) {
            HttpMessage invalid = createInvalidMessage();
            invalid.setDecoderResult(
                    DecoderResult.failure(new IllegalArgumentException("too many folded lines")));
            out.add(invalid);
        }
    }
}
