package kv.plugin.protocol.http2.connection;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Queue;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests which streams a connection waits for when the server stops.
class DrainTest {

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final Connection connection = new Connection(new Connection.Port(
            new Limits(0, 0, 0, 0, ClientMemory.of(1L << 30)),
            (head, open) -> next(open),
            new Counts(MetricRegistry.none())), channel);
    private final Queue<Call> calls = new ArrayDeque<>();
    private boolean endless;

    DrainTest() {
        channel.pipeline().addLast(connection);
        send("505249202a20485454502f322e300d0a0d0a534d0d0a0d0a000000040000000000");
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void send(String hex) {
        channel.writeInbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex)));
    }

    /// Opens a stream with the header fields `:method: GET`, `:scheme: http` and `:path: /`.
    private Call open(int id, boolean isEndless) {
        endless = isEndless;
        send("0000030105%08x828684".formatted(id));
        return calls.remove();
    }

    private Stream next(Connection open) {
        var call = new Call(open, endless);
        calls.add(call);
        return call;
    }

    private static final class Call extends Stream {

        private final boolean endless;

        Call(Connection connection, boolean endless) {
            super(connection);
            this.endless = endless;
        }

        @Override
        protected boolean endless() {
            return endless;
        }

        @Override
        protected void begin(boolean ended) {
            // nothing to do: the test sends the response later
        }

        @Override
        protected void received(ByteBuf data, boolean ended) {
            throw new AssertionError("a body");
        }

        @Override
        protected void closed(boolean complete) {
            // nothing to release
        }
    }

    @Test
    void doesNotWaitForEndlessStreams() {
        open(1, true);

        connection.drain();

        assertFalse(channel.isActive());
    }

    @Test
    void waitsForOtherStreams() {
        open(1, true);
        Call last = open(3, false);

        connection.drain();
        assertTrue(channel.isActive());

        last.sendHead(out -> out.status(200), true);
        assertFalse(channel.isActive());
    }
}
