package kv.plugin.protocol.http2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.memory.MemoryBudget.Reservation;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ProtocolLimits;
import kv.plugin.protocol.http2.EmbeddedClient.Call;
import kv.transport.http.AccessControl;
import kv.transport.http.HttpConfig;
import kv.transport.http.HttpProtocol;
import kv.transport.netty.Stall;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests that clients wait for memory, and that streams do not block each other. There is memory
/// for two large requests.
class FlowTest {

    private static final int LARGE_BYTES = 1_000_000;

    private final ClientMemory memory = new ClientMemory(new MemoryBudget(5 * LARGE_BYTES),
            new MemoryBudget(LARGE_BYTES), new MemoryBudget(8 * LARGE_BYTES));
    private final Queue<Reply<PutResponse>> puts = new ArrayDeque<>();
    private final List<ReplyStream<WatchResponse>> watches = new ArrayList<>();
    private final List<EmbeddedClient> clients = new ArrayList<>();
    private final Http2Protocol protocol = new Http2Protocol(
            Services.none().with(KvService.class, kv()).with(WatchService.class, (call, reply) -> {
                watches.add(reply);
                return new NoRequests();
            }), ProtocolLimits.standard(), MetricRegistry.none(), memory);
    private final EmbeddedClient client = connect();

    private static final class NoRequests implements RequestSink<WatchRequest> {

        @Override
        public void next(WatchRequest request) {
            throw new AssertionError("a request");
        }

        @Override
        public void halfClosed() {
            throw new AssertionError("half-closed");
        }
    }

    @SuppressWarnings("unchecked")
    private KvService kv() {
        return (KvService) Proxy.newProxyInstance(KvService.class.getClassLoader(),
                new Class<?>[] {KvService.class}, (proxy, method, arguments) -> {
                    puts.add((Reply<PutResponse>) arguments[2]);
                    return null;
                });
    }

    private EmbeddedClient connect() {
        clients.add(new EmbeddedClient(protocol));
        return clients.getLast();
    }

    @AfterEach
    void everyByteComesBack() {
        clients.forEach(one -> one.channel.finishAndReleaseAll());
        assertEquals(0, memory.requests().usedBytes());
        assertEquals(0, memory.requests().waiting());
        assertEquals(0, memory.unread().usedBytes());
        assertEquals(0, memory.responses().usedBytes());
    }

    private static byte[] request(int valueBytes) {
        return PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build().toByteArray();
    }

    private static byte[] framed(int flag, byte[] message) {
        return ByteBuffer.allocate(5 + message.length)
                .put((byte) flag).putInt(message.length).put(message).array();
    }

    private static Call put(EmbeddedClient from, int valueBytes) {
        return from.call("KV/Put", framed(0, request(valueBytes)));
    }

    private void respond() {
        puts.remove().complete(PutResponse.getDefaultInstance());
        clients.forEach(EmbeddedClient::exchangeFrames);
    }

    @Test
    void largeRequestsOfAllConnectionsWaitAndThenSucceed() {
        List<Call> calls = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            calls.add(put(client, LARGE_BYTES));
            calls.add(put(connect(), LARGE_BYTES));
        }
        assertTrue(calls.getLast().unsentBytes() > LARGE_BYTES - 10_000);
        client.advanceSeconds(2 * Stall.LIMIT_S);
        for (int left = calls.size(); left > 0; left--) {
            assertEquals(Math.min(2, left), puts.size());
            respond();
        }
        assertTrue(calls.stream().allMatch(call -> call.ended && call.receivedBytes == 5));
    }

    @Test
    void smallRequestsPassThoseThatWait() {
        for (int i = 0; i < 20; i++) {
            put(client, LARGE_BYTES);
        }
        put(client, 100);
        put(client, 20_000);
        assertEquals(4, puts.size());
    }

    @Test
    void aResetRequestMakesRoom() {
        Call first = put(client, LARGE_BYTES);
        put(client, LARGE_BYTES);
        Call waiting = put(client, LARGE_BYTES);
        Call last = put(client, LARGE_BYTES);
        for (Call call : List.of(waiting, first)) {
            client.send(Frames.frame(3, 0, call.id, Frames.bytes("00000008")));
        }
        client.exchangeFrames();
        assertEquals(3, puts.size());
        assertEquals(0, last.unsentBytes());
    }

    @Test
    void aCompressedRequestCountsWithItsRealSize() throws IOException {
        put(client, LARGE_BYTES);
        put(client, LARGE_BYTES);
        for (int valueBytes : new int[] {LARGE_BYTES, 100}) {
            var packed = new ByteArrayOutputStream();
            try (var out = new GZIPOutputStream(packed)) {
                out.write(request(valueBytes));
            }
            client.call("KV/Put", framed(1, packed.toByteArray()), "grpc-encoding", "gzip");
        }
        assertEquals(3, puts.size());
        respond();
        respond();
        assertEquals(2, puts.size());
        assertEquals(2, memory.requests().usedBytes() / LARGE_BYTES);
    }

    @Test
    void aStalledSenderLosesItsMemoryOnlyIfOthersWait() {
        byte[] half = Arrays.copyOf(framed(0, request(LARGE_BYTES)), LARGE_BYTES / 2);
        Call stalled = client.call("KV/Put", half);
        client.call("KV/Put", half);
        client.advanceSeconds(2 * Stall.LIMIT_S);
        assertFalse(stalled.ended);

        EmbeddedClient other = connect();
        put(other, LARGE_BYTES);
        assertEquals(0, puts.size());
        client.advanceSeconds(Stall.LIMIT_S);
        other.exchangeFrames();
        assertTrue(stalled.ended);
        assertEquals(1, puts.size());
    }

    @Test
    void aLargeBodyForAnHttpHandlerWaitsToo() {
        var handler = new TestServer.Version();
        protocol.share(List.of(new HttpProtocol(HttpConfig.standard(AccessControl.none()),
                List.of(handler), MetricRegistry.none())));
        put(client, LARGE_BYTES);
        put(client, LARGE_BYTES);
        Call call = client.post("/version", "application/json", new byte[LARGE_BYTES],
                "content-length", Integer.toString(LARGE_BYTES));
        assertTrue(call.unsentBytes() > LARGE_BYTES - 20_000);
        respond();
        respond();
        assertEquals(0, call.unsentBytes());
        assertEquals(0, handler.requests.get());
        client.send(Frames.frame(0, 1, call.id, new byte[0]));
        assertEquals(1, handler.requests.get());
        assertEquals(0, memory.requests().usedBytes());
    }

    @Test
    void aHandlerMayReadTheBodyAfterItHasBegunAStreamedResponse() {
        HttpHandler echo = new HttpHandler() {
            @Override
            public Set<String> prefixes() {
                return Set.of("/echo");
            }

            @Override
            public void handle(HttpExchange exchange) {
                exchange.stream(200, Map.of()).write(exchange.body());
            }
        };
        protocol.share(List.of(new HttpProtocol(HttpConfig.standard(AccessControl.none()),
                List.of(echo), MetricRegistry.none())));
        Call call = client.post("/echo", "text/plain", new byte[100]);
        client.send(Frames.frame(0, 1, call.id, new byte[0]));
        client.exchangeFrames();
        assertEquals(100, call.receivedBytes);
    }

    @Test
    void incompleteHeaderBlocksHaveALimitTogether() {
        EmbeddedClient other = connect();
        for (EmbeddedClient sender : List.of(client, other)) {
            for (int frame = 0; frame < 32; frame++) {
                sender.send(Frames.frame(frame == 0 ? 1 : 9, 0, 1, new byte[16_000]));
            }
            sender.exchangeFrames();
        }
        assertFalse(client.receivedGoAway);
        assertTrue(other.receivedGoAway);
    }

    /// Opens a watch, and sends an event that its window does not permit.
    private Call pausedWatch(int eventBytes) {
        Call call = client.call("Watch/Watch", new byte[0]);
        watches.getLast().next(
                WatchResponse.newBuilder().setCancelReason("x".repeat(eventBytes)).build());
        client.exchangeFrames();
        return call;
    }

    @Test
    void pausedStreamsHoldUpNeitherCallsNorTheConnection() {
        List<Call> paused = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            paused.add(pausedWatch(LARGE_BYTES));
        }
        assertTrue(memory.responses().usedBytes() > 5 * LARGE_BYTES);
        for (int i = 0; i < 3; i++) { // more than the window of the connection
            Call call = put(client, LARGE_BYTES);
            respond();
            assertTrue(call.ended);
        }
        client.advanceSeconds(1_000);
        assertFalse(client.receivedGoAway);
        assertTrue(paused.stream().noneMatch(call -> call.reset));
    }

    @Test
    void aPausedStreamIsReadyAgainWhenItsClientReads() {
        Call call = pausedWatch(70_000);
        assertFalse(watches.getLast().ready());
        client.send(Frames.frame(8, 0, call.id, Frames.bytes("00010000")));
        client.exchangeFrames();
        assertTrue(call.receivedBytes > 70_000);
        assertTrue(watches.getLast().ready());
    }

    @Test
    void aSlowReaderKeepsItsStreamWhileOthersWait() {
        Call slow = pausedWatch(3 * LARGE_BYTES);
        client.socketFull = true;
        client.send(Frames.frame(8, 0, slow.id, Frames.bytes("01000000")));
        try (Reservation other = memory.responses().reservation("other")) {
            other.await(6 * LARGE_BYTES, Runnable::run, () -> { });
            for (int second = 0; second < 3 * Stall.LIMIT_S; second++) {
                client.channel.unsafe().outboundBuffer().removeBytes(4_000);
                client.advanceSeconds(1);
            }
            assertEquals(0, other.bytes());
            client.advanceSeconds(Stall.LIMIT_S + 1);
            assertEquals(6 * LARGE_BYTES, other.bytes());
        }
    }

    @Test
    void aPausedStreamIsResetIfOthersWaitForItsMemory() {
        Call paused = pausedWatch(3 * LARGE_BYTES);
        Call quiet = client.call("Watch/Watch", new byte[0]);
        try (Reservation other = memory.responses().reservation("other")) {
            other.await(6 * LARGE_BYTES, Runnable::run, () -> { });
            client.advanceSeconds(Stall.LIMIT_S - 1);
            assertEquals(0, other.bytes());
            client.advanceSeconds(2);
            assertEquals(6 * LARGE_BYTES, other.bytes());
        }
        assertTrue(paused.reset);
        assertFalse(quiet.reset);
    }
}
