package kv.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.FixedLengthFrameDecoder;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TrimmingTest {

    private static final int FRAME_BYTES = 60_000;

    @Test
    void anUndecodedByteOutlivesItsBuffer() {
        var decoder = new FixedLengthFrameDecoder(FRAME_BYTES);
        var channel = new EmbeddedChannel(new Trimming(decoder), decoder);
        ByteBuf read = Unpooled.buffer().writeZero(FRAME_BYTES).writeByte(7);
        channel.writeInbound(read);
        channel.<ByteBuf>readInbound().release();
        assertEquals(0, read.refCnt());

        channel.writeInbound(Unpooled.buffer().writeZero(FRAME_BYTES - 1));
        ByteBuf second = channel.readInbound();
        assertEquals(7, second.readByte());
        second.release();
    }

    @Test
    void aClosedChannelGivesUpItsBytesBeforeTheNextTask() {
        var decoder = new FixedLengthFrameDecoder(FRAME_BYTES);
        var channel = new EmbeddedChannel(new Trimming(decoder), decoder);
        ByteBuf read = Unpooled.wrappedBuffer(new byte[FRAME_BYTES - 1]);
        channel.writeInbound(read);
        assertEquals(1, read.refCnt());

        var references = new AtomicInteger(-1);
        channel.closeFuture().addListener(closed -> references.set(read.refCnt()));
        channel.close();
        assertEquals(0, references.get());
    }
}
