package kv.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadGateTest {

    /// Stands for the TLS handler of a pipeline: data that passes it twice is damaged.
    private static final class Decrypting extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            bytes.setByte(0, bytes.getByte(0) + 1);
            ctx.fireChannelRead(bytes);
        }
    }

    @Test
    void replaysBehindTls() {
        var channel = new EmbeddedChannel(new Decrypting(), new ReadGate());
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {7}));
        ByteBuf decrypted = channel.readInbound();
        assertEquals(8, decrypted.getByte(0));

        ReadGate.of(channel).replay(decrypted);

        ByteBuf replayed = channel.readInbound();
        assertEquals(8, replayed.getByte(0));
        replayed.release();
        channel.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void staysPausedWhileAMessageIsIncomplete(boolean byProtocol) {
        var reads = new AtomicInteger();
        var channel = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
            @Override
            public void read(ChannelHandlerContext ctx) {
                reads.incrementAndGet();
            }
        }, new ReadGate(), new WebSocketFrameAggregator(100));
        channel.writeInbound(new TextWebSocketFrame(false, 0, "a"));
        reads.set(0);

        pause(channel, byProtocol, true);
        channel.pipeline().fireChannelReadComplete();
        channel.config().setAutoRead(true); // as after the check of a TLS client
        assertEquals(0, reads.get());

        pause(channel, byProtocol, false);
        assertEquals(1, reads.get());
        channel.pipeline().removeLast();
        channel.close();
    }

    private static void pause(EmbeddedChannel channel, boolean byProtocol, boolean pause) {
        if (byProtocol) {
            ReadGate.of(channel).hold(channel, pause);
        } else {
            channel.unsafe().outboundBuffer().setUserDefinedWritability(1, !pause);
            channel.runPendingTasks();
        }
    }
}
