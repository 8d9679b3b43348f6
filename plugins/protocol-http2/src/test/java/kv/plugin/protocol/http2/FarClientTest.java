package kv.plugin.protocol.http2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ProtocolLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The receive windows of clients with a long round trip.
class FarClientTest {

    private static final int MIB = 1 << 20;
    private static final int UNREAD_BYTES = 96 * MIB;
    private static final int NARROW_STREAM_BYTES = UNREAD_BYTES / 512;

    private final ClientMemory memory = ClientMemory.of(UNREAD_BYTES);
    private final List<EmbeddedClient> clients = new ArrayList<>();
    private int servedCount;
    @SuppressWarnings("unchecked") // the test only calls Put
    private final KvService service = (KvService) Proxy.newProxyInstance(
            KvService.class.getClassLoader(), new Class<?>[] {KvService.class},
            (proxy, method, arguments) -> {
                servedCount++;
                ((Reply<PutResponse>) arguments[2]).complete(PutResponse.getDefaultInstance());
                return null;
            });
    private final Http2Protocol protocol = new Http2Protocol(
            Services.none().with(KvService.class, service), ProtocolLimits.standard(),
            MetricRegistry.none(), memory);

    @AfterEach
    void close() {
        clients.forEach(client -> client.channel.finishAndReleaseAll());
    }

    private EmbeddedClient connect(long roundTripMs) {
        var client = new EmbeddedClient(protocol);
        clients.add(client);
        client.acknowledgeAfter(roundTripMs);
        return client;
    }

    private static EmbeddedClient.Call put(EmbeddedClient client, int valueBytes) {
        byte[] request = PutRequest.newBuilder()
                .setValue(ByteString.copyFrom(new byte[valueBytes])).build().toByteArray();
        EmbeddedClient.Call call = client.call("KV/Put", ByteBuffer.allocate(5 + request.length)
                .put((byte) 0).putInt(request.length).put(request).array());
        endIfSent(client, call);
        return call;
    }

    private static void endIfSent(EmbeddedClient client, EmbeddedClient.Call call) {
        if (call.unsentBytes() == 0) {
            client.send(Frames.frame(0, 1, call.id, new byte[0]));
        }
    }

    /// A client that has sent much in the last second.
    private EmbeddedClient busyClient(long roundTripMs) {
        EmbeddedClient client = connect(roundTripMs);
        put(client, MIB);
        client.advanceSeconds(1);
        return client;
    }

    @ParameterizedTest
    @CsvSource({"100, 10000000", "500, 16777216"})
    void theWindowsOfABusyClientFollowItsRoundTrip(long roundTripMs, int bytes) {
        EmbeddedClient client = busyClient(roundTripMs);
        assertEquals(bytes, client.connectionWindow);
        assertEquals(2 * MIB, client.initialWindow);
    }

    @Test
    void nearAndQuietClientsKeepNarrowWindows() {
        EmbeddedClient quiet = connect(100);
        put(quiet, 1_000);
        quiet.advanceSeconds(1);
        assertEquals(NARROW_STREAM_BYTES, quiet.initialWindow);
        assertEquals(NARROW_STREAM_BYTES, busyClient(10).initialWindow);
    }

    @Test
    void aShorterRoundTripCorrectsTheFirst() {
        EmbeddedClient client = busyClient(100);
        client.acknowledgeAfter(1);
        client.advanceSeconds(1);
        assertEquals(NARROW_STREAM_BYTES, client.initialWindow);
    }

    @Test
    void allClientsTogetherGetAThirdOfTheMemoryForUnreadRequests() {
        long wideBytes = Stream.generate(() -> busyClient(500)).limit(10)
                .filter(client -> client.initialWindow > NARROW_STREAM_BYTES)
                .mapToLong(client -> client.connectionWindow).sum();
        assertEquals((16 + 8 + 4 + 2) * MIB, wideBytes);
    }

    @Test
    void aClientThatIsIdleOrGoneReturnsItsWindow() {
        EmbeddedClient idle = busyClient(500);
        idle.acknowledgeAfter(500);
        idle.advanceSeconds(60);
        assertEquals(NARROW_STREAM_BYTES, idle.initialWindow);
        idle.acknowledgeAfter(500);
        idle.advanceSeconds(1);
        busyClient(500).channel.close();

        assertEquals(16 * MIB, busyClient(500).connectionWindow);
    }

    @Test
    void requestsThatWaitForMemoryNarrowTheWindowsAndStillArrive() {
        EmbeddedClient client = busyClient(100);
        client.acknowledgeAfter(100);
        memory.requests().take(UNREAD_BYTES);
        List<EmbeddedClient.Call> calls =
                Stream.generate(() -> put(client, MIB)).limit(50).toList();
        assertEquals(NARROW_STREAM_BYTES, client.initialWindow);
        assertTrue(client.connectionWindow < MIB / 2, "no credit until the client has them too");

        client.acknowledgeAfter(100);
        memory.requests().release(UNREAD_BYTES);
        client.exchangeFrames();
        calls.forEach(call -> endIfSent(client, call));
        assertEquals(1 + calls.size(), servedCount);
    }
}
