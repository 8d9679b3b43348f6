package kv.plugin.proxy.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import jdk.net.ExtendedSocketOptions;
import kv.transport.netty.EventLoops;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LaneTest {

    private static final int LIMIT_BYTES = 100;

    private final Lane lane = new Lane(EventLoops.openNio(1), LIMIT_BYTES);

    @AfterEach
    void stop() throws IOException {
        lane.close();
    }

    @Test
    void probesAConnectionAfterFifteenSeconds() {
        var channel = new NioSocketChannel();
        lane.relay(channel);
        assertTrue(channel.config().isKeepAlive());
        assertEquals(15, channel.config().getOption(
                NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE)));
        assertEquals(15, channel.config().getOption(
                NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL)));
        channel.unsafe().closeForcibly();
    }

    @Test
    void closesOnlyAConnectionThatNeedsASecondBufferBeyondTheLimit() {
        var channel = new EmbeddedChannel();
        lane.relay(channel);
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[LIMIT_BYTES + 1]));
        assertTrue(channel.isOpen());
        assertFalse(channel.config().isAutoRead());
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[1]));
        assertFalse(channel.isOpen());
        assertTrue(lane.hold(LIMIT_BYTES), "its memory is free again");
    }
}
