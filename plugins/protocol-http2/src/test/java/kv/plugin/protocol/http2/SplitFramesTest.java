package kv.plugin.protocol.http2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.util.List;
import java.util.SplittableRandom;
import javax.net.ssl.SSLException;
import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ProtocolLimits;
import kv.testing.LogCapture;
import org.junit.jupiter.api.Test;

/// Tests frames that arrive in several reads.
class SplitFramesTest {

    private static final int UNKNOWN_TYPE = 0x77;

    private final UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(false);
    private final ByteBuf unsent = Unpooled.buffer();
    private final EmbeddedClient client = new EmbeddedClient(new Http2Protocol(Services.none(),
            ProtocolLimits.standard(), MetricRegistry.none(), ClientMemory.of(1L << 30)));

    private void send(int bytes, int spareBytes) {
        ByteBuf read = memory.heapBuffer(bytes + spareBytes);
        client.channel.writeInbound(read.writeBytes(unsent, bytes));
    }

    @Test
    void readsThatNeverEndWithAFrameKeepLittleMemory() {
        for (int i = 0; i < 50; i++) {
            unsent.writeBytes(Frames.frame(UNKNOWN_TYPE, 0, 0, new byte[16_384]));
            send(unsent.readableBytes() - 1, 0);
            assertTrue(memory.metric().usedHeapMemory() < 50_000, "after frame " + i);
        }
        send(1, 0);
        assertEquals(0, memory.metric().usedHeapMemory());
        client.exchangeFrames();
        assertFalse(client.receivedGoAway);
    }

    @Test
    void framesMayBeSplitAnywhere() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 60; i++) {
            byte[] payload = new byte[random.nextInt(random.nextBoolean() ? 3 : 3_000)];
            random.nextBytes(payload);
            unsent.writeBytes(Frames.frame(UNKNOWN_TYPE, 0, 0, payload));
        }
        while (unsent.isReadable()) {
            int bytes = random.nextInt(random.nextInt(20) == 0 ? 5_000 : 12);
            send(Math.min(bytes, unsent.readableBytes()), random.nextInt(3) * 1_000);
        }
        EmbeddedClient.Call call = client.call("KV/Unknown", new byte[5]);
        assertTrue(call.ended);
        assertFalse(client.receivedGoAway);
    }

    @Test
    void anInvalidTlsRecordEndsTheConnectionQuietly() {
        EmbeddedChannel channel = client.channel;
        try (LogCapture log = LogCapture.start()) {
            channel.pipeline().fireExceptionCaught(new DecoderException(new SSLException("bad")));
            assertFalse(channel.isActive());
            assertEquals(List.of(), log.stackTraces());
        }
    }
}
