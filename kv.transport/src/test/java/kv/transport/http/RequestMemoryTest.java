package kv.transport.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.WebSocket;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.transport.TestPort;
import kv.transport.netty.ReadGate;
import kv.transport.netty.Stall;
import org.junit.jupiter.api.Test;

/// Connections without sockets, with memory for one large request.
class RequestMemoryTest {

    private static final int BODY_BYTES = 200_000;

    private final ClientMemory memory = ClientMemory.of(1 << 20);
    private final List<HttpExchange> pendingExchanges = new ArrayList<>();
    private final HttpProtocol protocol = new HttpProtocol(
            HttpConfig.standard(AccessControl.none()),
            List.of(TestPort.handler("/", pendingExchanges::add)), MetricRegistry.none(), memory);

    private EmbeddedChannel post(int bodyBytes, int sentBytes) {
        var channel = new EmbeddedChannel(new ReadGate());
        channel.freezeTime();
        protocol.adopt(channel, Unpooled.copiedBuffer("POST / HTTP/1.1\r\nHost: h\r\n"
                + "Content-Length: " + bodyBytes + "\r\n\r\n", StandardCharsets.US_ASCII));
        send(channel, sentBytes);
        return channel;
    }

    private static void send(EmbeddedChannel channel, int bytes) {
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[bytes]));
    }

    private static void advanceSeconds(EmbeddedChannel channel, int seconds) {
        for (int i = 0; i < seconds; i++) {
            channel.advanceTimeBy(1, TimeUnit.SECONDS);
            channel.runPendingTasks();
        }
    }

    private void respond() {
        pendingExchanges.removeFirst().respond(200, Map.of(), new byte[0]);
    }

    @Test
    void aLargeRequestIsNotReadUntilAnEarlierOneIsAnswered() {
        post(BODY_BYTES, BODY_BYTES);
        EmbeddedChannel second = post(BODY_BYTES, 10_000);
        advanceSeconds(second, 100);
        assertTrue(second.isActive());
        assertFalse(second.config().isAutoRead());
        post(100, 100);
        assertEquals(2, pendingExchanges.size());

        respond();
        second.runPendingTasks();
        assertTrue(second.config().isAutoRead());
        send(second, BODY_BYTES - 10_000);
        respond();
        respond();
        assertEquals(0, memory.requests().usedBytes());
    }

    private EmbeddedChannel connect(String text) {
        var channel = new EmbeddedChannel(new ReadGate());
        protocol.adopt(channel, Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
        return channel;
    }

    private static String get(String target, String fields) {
        return "GET " + target + " HTTP/1.1\r\nHost: h\r\n" + fields + "\r\n";
    }

    private static String received(EmbeddedChannel channel) {
        var text = new StringBuilder();
        for (ByteBuf bytes = channel.readOutbound(); bytes != null;
                bytes = channel.readOutbound()) {
            text.append(bytes.toString(StandardCharsets.US_ASCII));
            bytes.release();
        }
        return text.toString();
    }

    /// Each head takes at least 100 KB, of which ten fit.
    @Test
    void headsCountUntilTheirResponses() {
        for (String request : List.of(get("/", "A: " + "a".repeat(100_000) + "\r\n"),
                get("/", "a:\r\n".repeat(900)), get("/?" + "a&".repeat(900), ""),
                get("/", "").repeat(200))) {
            List<EmbeddedChannel> channels = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                channels.add(connect(request));
            }
            assertTrue(memory.unread().usedBytes() > 700_000);
            assertTrue(memory.unread().usedBytes() < 1_100_000);
            while (!pendingExchanges.isEmpty()) {
                respond();
            }
            assertTrue(received(channels.getLast()).endsWith("503 Service Unavailable"));
            assertEquals(0, memory.unread().usedBytes());
            channels.forEach(EmbeddedChannel::finishAndReleaseAll);
        }
    }

    @Test
    void aRequestHasAtMostAThousandFields() {
        connect(get("/", "a:\r\n".repeat(999)));
        assertEquals(1, pendingExchanges.size());
        assertTrue(received(connect(get("/", "a:\r\n".repeat(1000)))).startsWith("HTTP/1.1 431"));
    }

    @Test
    void aWaitingRequestIsRefusedIfItsBeginningHasNoRoom() {
        post(BODY_BYTES, BODY_BYTES);
        memory.unread().take(2 << 20);
        assertEquals("", received(post(BODY_BYTES, 8000)));
        assertTrue(received(post(BODY_BYTES, 16_000)).startsWith("HTTP/1.1 503"));
        assertEquals(1, memory.requests().waiting());
    }

    @Test
    void onlyPagesGiveWayWhileTheResponsesAreOverdrawn() {
        memory.responses().take(2 << 20);
        EmbeddedChannel page = connect(get("/", ""));
        EmbeddedChannel change = post(1, 1);
        pendingExchanges.forEach(exchange -> exchange.respond(200, Map.of(), new byte[5000]));
        assertTrue(received(page).startsWith("HTTP/1.1 503"));
        assertTrue(received(change).startsWith("HTTP/1.1 200"));
    }

    @Test
    void aRequestThatArrivesInOneReadWaitsToo() {
        post(BODY_BYTES, BODY_BYTES);
        EmbeddedChannel second = post(BODY_BYTES, BODY_BYTES);
        respond();
        assertEquals(List.of(), pendingExchanges);
        second.runPendingTasks();
        assertEquals(BODY_BYTES, pendingExchanges.getFirst().body().length);
    }

    @Test
    void aStalledSenderIsDisconnectedOnlyIfOthersWait() {
        EmbeddedChannel stalled = post(BODY_BYTES, 10_000);
        advanceSeconds(stalled, 2 * Stall.LIMIT_S);
        assertTrue(stalled.isActive());
        EmbeddedChannel other = post(BODY_BYTES, BODY_BYTES);
        advanceSeconds(stalled, Stall.LIMIT_S);
        assertFalse(stalled.isActive());
        other.runPendingTasks();
        assertEquals(1, pendingExchanges.size());
    }

    @Test
    void aLargeMessageOfAWebSocketWaitsToo() {
        var channel = new EmbeddedChannel(new ReadGate());
        protocol.adopt(channel, Unpooled.copiedBuffer("GET / HTTP/1.1\r\nHost: h\r\n"
                + "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n",
                StandardCharsets.US_ASCII));
        WebSocket socket = pendingExchanges.removeFirst().webSocket("").orElseThrow();
        List<Integer> lengths = new ArrayList<>();
        socket.read(message -> lengths.add(message.length));
        post(BODY_BYTES, BODY_BYTES);
        // A masked text frame with a length of eight bytes.
        channel.writeInbound(Unpooled.buffer().writeShort(0x81FF).writeLong(BODY_BYTES)
                .writeZero(Integer.BYTES + 10_000));
        assertFalse(channel.config().isAutoRead());

        respond();
        channel.runPendingTasks();
        assertTrue(channel.config().isAutoRead());
        send(channel, BODY_BYTES - 10_000);
        assertEquals(List.of(BODY_BYTES), lengths);
        socket.send(new byte[1], true);
        channel.runPendingTasks();
        assertEquals(0, memory.requests().usedBytes());
    }

    @Test
    void aStreamedResponseDropsTheBodyOnlyAfterTheHandlersTask() {
        EmbeddedChannel channel = post(BODY_BYTES, BODY_BYTES);
        HttpExchange exchange = pendingExchanges.getFirst();
        List<Integer> lengths = new ArrayList<>();
        exchange.loop().execute(() -> {
            exchange.stream(200, Map.of());
            lengths.add(exchange.body().length);
        });
        channel.runPendingTasks();
        assertEquals(List.of(BODY_BYTES), lengths);
        assertEquals(0, exchange.body().length);
    }

    @Test
    void closedConnectionsReleaseTheirMemory() {
        EmbeddedChannel served = post(BODY_BYTES, BODY_BYTES);
        post(BODY_BYTES, 10_000).close();
        assertEquals(0, memory.requests().waiting());
        served.close();
        assertEquals(0, memory.requests().usedBytes());
    }

    @Test
    void aClientThatDoesNotReadIsDisconnectedOnlyIfOthersWait() {
        var deaf = new EmbeddedChannel(new ReadGate()) {
            @Override
            protected void doWrite(ChannelOutboundBuffer socket) {
                // the socket accepts nothing
            }
        };
        deaf.freezeTime();
        protocol.adopt(deaf, Unpooled.copiedBuffer(
                "GET / HTTP/1.1\r\nHost: h\r\n\r\n", StandardCharsets.US_ASCII));
        pendingExchanges.getFirst().respond(200, Map.of(), new byte[800_000]);
        advanceSeconds(deaf, 2 * Stall.LIMIT_S);
        assertTrue(memory.responses().usedBytes() > 700_000);

        memory.responses().reservation("other").await(500_000, Runnable::run, () -> { });
        advanceSeconds(deaf, Stall.LIMIT_S);
        assertFalse(deaf.isActive());
        assertEquals(500_000, memory.responses().usedBytes());
    }
}
