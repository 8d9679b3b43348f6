package org.example.lines;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.LineBasedFrameDecoder;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import kv.api.service.KvService;
import kv.api.spi.protocol.Claim;
import kv.transport.netty.NettyProtocol;
import kv.transport.netty.ReadGate;

/// A client sends the line `get KEY` or `get KEY TOKEN`, and receives `value VALUE`, `missing` or
/// `error TEXT`. Then the server closes the connection.
final class LinesProtocol implements NettyProtocol {

    private static final byte[] REQUEST_PREFIX = "get ".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_LINE_BYTES = 8_192;
    private static final int IDLE_SECONDS = 30;

    private final KvService keys;
    private final ChannelGroup connections =
            new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);

    LinesProtocol(KvService keys) {
        this.keys = keys;
    }

    @Override
    public String name() {
        return "lines";
    }

    /// This protocol is tried before HTTP/1.1, which would take `get` for the name of a method.
    @Override
    public int order() {
        return 1;
    }

    @Override
    public int neededBytes() {
        return REQUEST_PREFIX.length;
    }

    @Override
    public Claim claim(ByteBuffer firstBytes) {
        int known = Math.min(REQUEST_PREFIX.length, firstBytes.remaining());
        if (!firstBytes.slice().limit(known).equals(ByteBuffer.wrap(REQUEST_PREFIX, 0, known))) {
            return Claim.NO;
        }
        return known == REQUEST_PREFIX.length ? Claim.YES : Claim.NEED_MORE;
    }

    @Override
    public void adopt(Channel channel, ByteBuf firstBytes) {
        connections.add(channel);
        channel.pipeline().addLast(new ReadTimeoutHandler(IDLE_SECONDS),
                new LineBasedFrameDecoder(MAX_LINE_BYTES, true, true),
                new LookupHandler(keys, channel));
        ReadGate.of(channel).replay(firstBytes);
    }

    @Override
    public void close() {
        connections.close();
    }
}
