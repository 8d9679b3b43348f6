package kv.transport.http.websocket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.util.concurrent.TimeUnit;
import kv.transport.netty.ReadGate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SocketConnectionTest {

    private int arrivals;
    private final EmbeddedChannel channel = new EmbeddedChannel(new ReadGate());
    private final SocketConnection socket = new SocketConnection(channel, () -> arrivals++);

    @BeforeEach
    void open() {
        channel.freezeTime();
        socket.install(100);
        readAll();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void readAll() {
        socket.read(bytes -> readAll());
    }

    @Test
    void aPingStopsTheTimeLimitOnlyBetweenMessages() {
        channel.writeInbound(new PingWebSocketFrame());
        assertEquals(0, arrivals);
        channel.writeInbound(new TextWebSocketFrame("a"), new PingWebSocketFrame());
        assertEquals(2, arrivals);
        channel.writeInbound(new TextWebSocketFrame(false, 0, "b"), new PingWebSocketFrame());
        assertEquals(2, arrivals);
        channel.writeInbound(new ContinuationWebSocketFrame(true, 0, "c"));
        assertEquals(3, arrivals);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void waitsForASlowClientOnlyIfTheResponseIsComplete(boolean complete) {
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void flush(ChannelHandlerContext ctx) {
                // the client reads nothing
            }
        });
        socket.close(complete);
        channel.runPendingTasks();
        assertTrue(channel.isOpen());

        channel.advanceTimeBy(5, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertEquals(complete, channel.isOpen());
    }
}
