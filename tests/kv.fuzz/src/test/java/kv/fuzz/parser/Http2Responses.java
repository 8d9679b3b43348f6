package kv.fuzz.parser;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.HashSet;
import java.util.Set;

/// Reads a server's frames with Netty's reader, which the server does not use. On each stream,
/// headers must come before data, and neither may follow the stream's end.
final class Http2Responses extends Http2FrameAdapter {

    private final Set<Integer> begun = new HashSet<>();
    private final Set<Integer> ended = new HashSet<>();
    private boolean refused;

    /// @return whether there was a response, and no refusal
    static boolean check(byte[] frames) throws Http2Exception {
        var responses = new Http2Responses();
        var client = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        try (var reader = new DefaultHttp2FrameReader(false)) {
            reader.maxFrameSize(Http2CodecUtil.MAX_FRAME_SIZE_UPPER_BOUND);
            reader.headersConfiguration().maxHeaderListSize(Integer.MAX_VALUE, Integer.MAX_VALUE);
            reader.readFrame(
                    client.pipeline().firstContext(), Unpooled.wrappedBuffer(frames), responses);
        }
        return !responses.begun.isEmpty() && !responses.refused;
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext context, int stream, Http2Headers headers,
            int padding, boolean last) {
        String status = String.valueOf(headers.get(":status", "200"));
        assertNotEquals("500", status);
        refused |= !status.matches("[12]..")
                || !"0".contentEquals(headers.get("grpc-status", "0"));
        begun.add(stream);
        onFrame(stream, last);
    }

    @Override
    public int onDataRead(
            ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean last) {
        assertTrue(begun.contains(stream), "data before the headers");
        onFrame(stream, last);
        return 0;
    }

    private void onFrame(int stream, boolean last) {
        assertFalse(ended.contains(stream), "a frame after the end of its stream");
        if (last) {
            ended.add(stream);
        }
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int stream, long error) {
        refused |= error != 0;
        ended.add(stream);
    }

    @Override
    public void onGoAwayRead(
            ChannelHandlerContext context, int lastStream, long error, ByteBuf reason) {
        refused |= error != 0;
    }
}
