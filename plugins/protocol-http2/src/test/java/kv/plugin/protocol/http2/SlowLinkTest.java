package kv.plugin.protocol.http2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ProtocolLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The order in which large responses are sent when the link is too slow for them.
class SlowLinkTest {

    private static final int FRAME_COUNT = 19;
    private static final RangeResponse RESPONSE = RangeResponse.newBuilder()
            .addKvs(KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[300_000]))).build();
    private static final String STREAM_WINDOWS_OF_A_MEBIBYTE = "000400100000";

    private final Queue<Reply<RangeResponse>> replies = new ArrayDeque<>();
    @SuppressWarnings("unchecked") // the test only calls Range
    private final KvService service = (KvService) Proxy.newProxyInstance(
            KvService.class.getClassLoader(), new Class<?>[] {KvService.class},
            (proxy, method, arguments) -> {
                replies.add((Reply<RangeResponse>) arguments[2]);
                return null;
            });
    private final EmbeddedClient client = new EmbeddedClient(new Http2Protocol(
            Services.none().with(KvService.class, service), ProtocolLimits.standard(),
            MetricRegistry.none(), ClientMemory.of(1L << 30)));

    @AfterEach
    void close() {
        client.channel.finishAndReleaseAll();
    }

    private int list(String... fields) {
        return client.call("KV/Range", new byte[5], fields).id;
    }

    /// Returns the order of the frames of four responses that wait for the socket. `a`, `b` and `c`
    /// have deadlines in this order, and `W` has none.
    ///
    /// @param otherCallFields the header fields of a further call, which the client cancels
    private String frames(String... otherCallFields) {
        client.send(Frames.frame(4, 0, 0, Frames.bytes(STREAM_WINDOWS_OF_A_MEBIBYTE)));
        list(); // fills the socket's queue
        int cancelled = list(otherCallFields);
        Map<Integer, String> names = Map.of(list("grpc-timeout", "1H"), "a",
                list("grpc-timeout", "2H"), "b", list("grpc-timeout", "3H"), "c", list(), "W");
        answerIntoFullSocket();
        cancel(cancelled);
        return receiveAll(names);
    }

    private void answerIntoFullSocket() {
        client.socketFull = true;
        while (!replies.isEmpty()) {
            replies.remove().complete(RESPONSE);
            client.exchangeFrames();
        }
    }

    private void cancel(int streamId) {
        client.send(Frames.frame(3, 0, streamId, Frames.bytes("00000008")));
    }

    private String receiveAll(Map<Integer, String> names) {
        client.dataStreamIds.clear();
        client.socketFull = false;
        client.channel.unsafe().flush();
        client.exchangeFrames();
        return client.dataStreamIds.stream().map(id -> names.getOrDefault(id, ""))
                .collect(Collectors.joining());
    }

    @Test
    void responsesTakeTurnsThoughOneIsGivenUp() {
        assertEquals("abcW".repeat(FRAME_COUNT), frames("grpc-timeout", "1M"));
    }

    @Test
    void whenTimeIsShortOneResponseGoesAfterTheOtherAndAWatchKeepsItsShare() {
        client.send(Frames.frame(4, 0, 0, Frames.bytes(STREAM_WINDOWS_OF_A_MEBIBYTE)));
        list(); // fills the socket's queue
        Map<Integer, String> names = Map.of(list("grpc-timeout", "1S"), "a",
                list("grpc-timeout", "2S"), "b", list("grpc-timeout", "3S"), "c", list(), "W");
        answerIntoFullSocket();
        LockSupport.parkNanos(Duration.ofMillis(100).toNanos()); // the link carries nothing

        String order = receiveAll(names);

        assertEquals(3, order.replace("W", "").replaceAll("(.)\\1+", "$1").length(), order);
        assertTrue(order.substring(0, 4).contains("W"), order);
    }
}
