package kv.transport.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.transport.netty.ReadGate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StreamedRequestBodyTest implements HttpHandler {

    private final ClientMemory memory = ClientMemory.of(1 << 30);
    private final EmbeddedChannel channel = new EmbeddedChannel(new ReadGate());
    private final List<String> pieces = new ArrayList<>();
    private HttpExchange exchange;

    @Override
    public Set<String> prefixes() {
        return Set.of("/");
    }

    @Override
    public boolean takesOpenBody(String path) {
        return true;
    }

    @Override
    public void handle(HttpExchange request) {
        exchange = request;
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
        assertEquals(0, memory.requests().usedBytes());
    }

    private void begin(String connection) {
        begin(connection, AccessControl.none());
    }

    private void begin(String connection, AccessControl access) {
        channel.freezeTime();
        new HttpProtocol(HttpConfig.standard(access), List.of(this),
                MetricRegistry.none(), memory).adopt(channel, Unpooled.copiedBuffer(
                        "POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\nConnection: "
                                + connection + "\r\n\r\n", US_ASCII));
    }

    private void send(String chunk) {
        channel.writeInbound(Unpooled.copiedBuffer(
                "%x\r\n%s\r\n".formatted(chunk.length(), chunk), US_ASCII));
    }

    private void read(int keptBytes) {
        exchange.openBody().orElseThrow()
                .read(keptBytes, piece -> pieces.add(new String(piece, US_ASCII)));
        channel.runPendingTasks();
    }

    @Test
    void arrivesAsFastAsTheHandlerReadsAndMayPauseForAnyTime() {
        begin("close");
        send("a");
        assertFalse(channel.config().isAutoRead());
        read(0);
        assertTrue(channel.config().isAutoRead());
        read(0);
        channel.advanceTimeBy(1, TimeUnit.HOURS);
        channel.runPendingTasks();
        send("b");
        send("");
        read(0);
        assertEquals(List.of("a", "b", ""), pieces);
    }

    @Test
    void isCollectedIfTheConnectionStaysOpen() {
        begin("keep-alive");
        send("a");
        send("");
        assertEquals("a", new String(exchange.body(), US_ASCII));
        assertTrue(exchange.openBody().isEmpty());
    }

    @Test
    void isCollectedIfItMayBeFromAPageThatCorsDoesNotName() {
        begin("close\r\nOrigin: http://h",
                new AccessControl(true, Set.of(), Set.of("h"), Stream::empty, () -> true));
        send("a");
        send("");
        assertEquals("a", new String(exchange.body(), US_ASCII));
    }

    @Test
    void hasMemoryWhileTheHandlerKeepsMuchOfIt() {
        begin("close");
        read(0);
        send("a".repeat(10_000));
        read(10_000);
        assertTrue(memory.requests().usedBytes() >= 10_000);
        send("b");
        read(0);
        assertEquals(0, memory.requests().usedBytes());
    }

    /// The connection stays until the client has read the response, and is read meanwhile.
    @Test
    void isDiscardedAfterTheResponse() {
        begin("close");
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext ctx, Object message, ChannelPromise unsent) {
                ReferenceCountUtil.release(message);
            }
        });
        exchange.respond(200, Map.of(), new byte[0]);
        channel.runPendingTasks();
        send("a");
        assertTrue(channel.isActive());
        assertFalse(StreamedRequestBody.hasUnreadBytes(channel));
    }

    @Test
    void endsTheConnectionIfTheHandlerKeepsMoreThanARequest() {
        begin("close");
        read(2 * 1024 * 1024 + 1);
        assertFalse(channel.isActive());
    }
}
