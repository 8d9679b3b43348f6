package kv.plugin.protocol.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.MessageLite;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.method.Dispatcher;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.http.OpenBody;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.testing.Polling;
import org.junit.jupiter.api.Test;

class BackpressureTest {

    private ReplyStream<WatchResponse> responses;
    private int requests;
    private int resumed;
    private OpenBody open;
    private CallGate gate = CallGate.OPEN;
    private final ClientMemory memory = ClientMemory.small();

    /// Sends requests to a watch service that accepts another one only while the client reads its
    /// responses.
    private SlowClient watch(String body) {
        return watch(new SlowClient("/v3/watch", body));
    }

    private SlowClient watch(SlowClient client) {
        WatchService service = (call, reply) -> {
            responses = reply;
            return new RequestSink<>() {
                @Override
                public void next(WatchRequest request) {
                    requests++;
                    reply.next(WatchResponse.getDefaultInstance());
                }

                @Override
                public boolean takesMore() {
                    return reply.ready();
                }

                @Override
                public void halfClosed() {
                    // nothing to do: the watch stays open
                }
            };
        };
        client.open = open;
        Services services =
                Services.none().with(WatchService.class, service).with(CallGate.class, gate);
        new Gateway(new Dispatcher(services), memory, MetricRegistry.none()).handle(client);
        return client;
    }

    @Test
    void reachesTheServiceOfAStream() {
        SlowClient client = watch("{}");
        responses.onReady(() -> resumed++);
        assertFalse(responses.ready());
        client.catchUp();
        assertTrue(responses.ready());
        assertEquals(1, resumed);
    }

    @Test
    void holdsFurtherRequestsBack() {
        SlowClient client = watch("{}{}");
        assertEquals(1, requests);
        client.catchUp();
        assertEquals(2, requests);
    }

    @Test
    void countsTheBodyWhileTheStreamWaitsForItsLogin() {
        Queue<Runnable> logins = new ArrayDeque<>();
        gate = new CallGate() {
            @Override
            public void begin(CallContext call, Runnable serve, Consumer<KvException> refuse) {
                logins.add(serve);
            }

            @Override
            public void admit(CallContext call, MessageLite request) {
                // every caller may do everything
            }

            @Override
            public Runnable admitStream(
                    CallContext call, String method, Consumer<KvException> revoked) {
                return () -> { };
            }
        };
        String body = "{\"create_request\":{\"key\":\"" + "a".repeat(8_000) + "\"}}";
        SlowClient client = watch(body);
        assertEquals(body.length(), memory.responses().usedBytes());
        logins.remove().run();
        client.catchUp();
        assertEquals(1, requests);
        assertEquals(0, memory.responses().usedBytes());
    }

    @Test
    void holdsAnOpenBodyBack() {
        Queue<Consumer<byte[]>> reads = new ArrayDeque<>();
        List<Integer> kept = new ArrayList<>();
        open = (keptBytes, receiver) -> {
            kept.add(keptBytes);
            reads.add(receiver);
        };
        SlowClient client = watch("");
        assertTrue(client.mayIdle);
        reads.remove().accept("{}{ ".getBytes(StandardCharsets.UTF_8));
        assertEquals(1, requests);
        assertTrue(reads.isEmpty());
        client.catchUp();
        reads.remove().accept("}".getBytes(StandardCharsets.UTF_8));
        assertEquals(2, requests);
        assertEquals(List.of(0, 2), kept);
    }

    @Test
    void doesNotHoldTheDeadlineBack() {
        var client = new SlowClient("/v3/watch", "{}");
        client.withHeader("Grpc-Timeout", "1S");
        watch(client);
        Polling.await("the end of the response", () -> client.brokenOff);
    }

    @Test
    void endsWithTheClient() {
        SlowClient client = watch("{}{}");
        responses.onReady(() -> resumed++);
        client.leave();
        client.catchUp();
        assertFalse(responses.ready());
        assertEquals(0, resumed);
        assertEquals(1, requests);
    }
}
