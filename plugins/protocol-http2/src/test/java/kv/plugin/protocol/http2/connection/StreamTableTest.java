package kv.plugin.protocol.http2.connection;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.ref.WeakReference;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.plugin.protocol.http2.header.RequestHead;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests which streams a connection keeps in memory, on a channel without a socket.
@Timeout(30)
class StreamTableTest {

    /// A HEADERS frame with a placeholder for the stream id. Its fields are `:method: GET`,
    /// `:scheme: http` and `:path: /`, which are all in the static table (RFC 7541 §A).
    private static final String HEADERS = "000003" + "0105" + "%08x" + "828684";
    private static final String RESET = "000004" + "0300" + "%08x" + "00000008";

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private WeakReference<Stream> last;
    private long timeoutNs = TimeUnit.HOURS.toNanos(2);
    private int deadlinesRead;

    StreamTableTest() {
        channel.pipeline().addLast(new Connection(new Connection.Port(
                new Limits(0, 0, 0, 0, ClientMemory.of(1L << 30)),
                this::open, new Counts(MetricRegistry.none())),
                channel));
        send("505249202a20485454502f322e300d0a0d0a534d0d0a0d0a", "000000040000000000");
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void send(String... hex) {
        for (String frame : hex) {
            channel.writeInbound(Unpooled.wrappedBuffer(HexFormat.of().parseHex(frame)));
        }
    }

    private Stream open(RequestHead head, Connection connection) {
        var stream = new Answered(connection);
        last = new WeakReference<>(stream);
        return stream;
    }

    /// A stream that sends a response larger than the client's windows, and queues a request.
    private final class Answered extends Stream {

        private final long deadlineNs = System.nanoTime() + timeoutNs;

        Answered(Connection connection) {
            super(connection);
        }

        @Override
        protected void begin(boolean ended) {
            expireAt(deadlineNs);
            sendHead(out -> out.status(200), false);
            sendData(Unpooled.wrappedBuffer(new byte[100_000]));
            connection().hold(this, this::deadlineNs);
        }

        @Override
        protected long deadlineNs() {
            deadlinesRead++;
            return deadlineNs;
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

    /// The response cannot be sent, because the client never enlarges the connection's window
    /// again.
    @Test
    void forgetsAStreamThatIsResetWhileItsResponseWaits() {
        send(HEADERS.formatted(1), HEADERS.formatted(3), RESET.formatted(3));

        while (last.get() != null) {
            System.gc();
        }
        assertTrue(channel.isActive());
    }

    /// The request is queued, because the client reads too little of its responses.
    @Test
    void forgetsAStreamThatIsResetWhileItsRequestWaits() {
        send(HEADERS.formatted(1), HEADERS.formatted(3), HEADERS.formatted(5), RESET.formatted(5));

        while (last.get() != null) {
            System.gc();
        }
        assertTrue(channel.isActive());
    }

    @Test
    void hasOneTimerForAllDeadlines() {
        send(HEADERS.formatted(1));
        for (int stream = 3; stream < 203; stream += 2) {
            timeoutNs -= TimeUnit.MINUTES.toNanos(1);
            send(HEADERS.formatted(stream), RESET.formatted(stream));
        }
        deadlinesRead = 0;

        channel.advanceTimeBy(3, TimeUnit.HOURS);
        channel.runScheduledPendingTasks();

        assertTrue(deadlinesRead < 10, deadlinesRead + " deadlines read");
    }
}
