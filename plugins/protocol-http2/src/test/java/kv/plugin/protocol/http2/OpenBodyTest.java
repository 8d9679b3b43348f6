package kv.plugin.protocol.http2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.api.service.Services;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.http.OpenBody;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ProtocolLimits;
import kv.plugin.protocol.http2.EmbeddedClient.Call;
import kv.transport.http.AccessControl;
import kv.transport.http.HttpConfig;
import kv.transport.http.HttpProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests a request body that the handler reads while it responds.
class OpenBodyTest implements HttpHandler {

    private static final int BODY_BYTES = 3 << 20;

    private final ClientMemory memory = ClientMemory.of(1 << 28);
    private final EmbeddedClient client;
    private final Call call;
    private OpenBody body;
    private int readBytes;

    OpenBodyTest() {
        var protocol = new Http2Protocol(
                Services.none(), ProtocolLimits.standard(), MetricRegistry.none(), memory);
        protocol.share(List.of(new HttpProtocol(
                HttpConfig.standard(AccessControl.none()), List.of(this), MetricRegistry.none())));
        client = new EmbeddedClient(protocol);
        call = client.post("/", "application/json", new byte[BODY_BYTES]);
    }

    @Override
    public Set<String> prefixes() {
        return Set.of("/");
    }

    @Override
    public boolean takesOpenBody(String path) {
        return true;
    }

    @Override
    public void handle(HttpExchange exchange) {
        body = exchange.openBody().orElseThrow();
        exchange.stream(200, Map.of());
    }

    @AfterEach
    void close() {
        client.channel.finishAndReleaseAll();
        assertEquals(0, memory.requests().usedBytes() + memory.unread().usedBytes());
    }

    private void read(int keptBytes) {
        body.read(keptBytes, piece -> readBytes += piece.length);
        client.exchangeFrames();
    }

    @Test
    void arrivesAsFastAsTheHandlerReads() {
        assertTrue(call.unsentBytes() >= BODY_BYTES - (1 << 20));
        for (int i = 0; i < 1_000 && readBytes < BODY_BYTES; i++) {
            read(0);
        }
        assertEquals(BODY_BYTES, readBytes);
        assertFalse(call.reset);
    }

    @Test
    void hasMemoryWhileTheHandlerKeepsMuchOfIt() {
        read(10_000);
        assertTrue(memory.requests().usedBytes() >= 10_000);
        read(0);
        assertEquals(0, memory.requests().usedBytes());
    }

    @Test
    void isResetIfTheHandlerKeepsMoreThanARequest() {
        read(BODY_BYTES);
        assertTrue(call.reset);
        assertFalse(client.receivedGoAway);
    }
}
