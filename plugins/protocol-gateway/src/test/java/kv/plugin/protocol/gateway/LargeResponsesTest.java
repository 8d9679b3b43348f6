package kv.plugin.protocol.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.meter.GrpcCallMetrics;
import kv.api.method.Dispatcher;
import kv.api.method.Route;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.metrics.MetricRegistry;
import kv.plugin.protocol.gateway.call.ResponseBuffers;
import kv.plugin.protocol.gateway.call.UnaryCall;
import kv.plugin.protocol.gateway.json.ResponseWriter;
import kv.testing.Polling;
import org.junit.jupiter.api.Test;

/// Requests responses of 3 MB from a gateway that has memory to convert one of them at a time.
class LargeResponsesTest {

    private static final int VALUE_BYTES = 3_000_000;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final RangeResponse RESPONSE = RangeResponse.newBuilder().addKvs(
            KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[VALUE_BYTES]))).build();

    private final List<Reply<RangeResponse>> open = new ArrayList<>();
    private final MemoryBudget memory = new MemoryBudget(8 * VALUE_BYTES + 1_000_000);
    private final Dispatcher dispatcher =
            new Dispatcher(Services.none().with(KvService.class, service()));
    private final MemoryBudget requests = new MemoryBudget(1 << 20);
    private final Gateway gateway = new Gateway(
            dispatcher, new ClientMemory(requests, requests, memory), MetricRegistry.none());

    @SuppressWarnings("unchecked")
    private KvService service() {
        return (KvService) Proxy.newProxyInstance(KvService.class.getClassLoader(),
                new Class<?>[] {KvService.class}, (proxy, method, arguments) -> {
                    var reply = (Reply<RangeResponse>) arguments[2];
                    if (((RangeRequest) arguments[1]).getKey().isEmpty()) {
                        open.add(reply);
                    } else {
                        reply.complete(RESPONSE);
                    }
                    return null;
                });
    }

    private SlowClient request() {
        var client = new SlowClient("/v3/kv/range", "{\"key\":\"aw==\"}");
        gateway.handle(client);
        return client;
    }

    @Test
    void aResponseCountsUntilItIsRead() {
        SlowClient slow = request();
        assertEquals(0, slow.status());
        assertTrue(memory.usedBytes() > VALUE_BYTES);

        while (slow.received() < VALUE_BYTES / 3 * 4) {
            slow.catchUp();
        }
        assertEquals(0, memory.usedBytes());
    }

    @Test
    void aCompleteResponseHasItsLength() {
        assertReadsItsLength(request(), RESPONSE);
    }

    private void assertReadsItsLength(SlowClient client, RangeResponse response) {
        int jsonBytes = ResponseWriter.message(response).length;
        assertEquals(jsonBytes, client.lengthBytes);
        assertEquals(jsonBytes, memory.usedBytes());
        for (int piece = 0; piece < 100; piece++) {
            client.catchUp();
        }
        assertEquals(jsonBytes, client.received());
        assertEquals(0, memory.usedBytes());
    }

    /// Begins the newest open response in parts, with one part of 3 MB.
    private ReplyStream<RangeResponse> firstPart() {
        ReplyStream<RangeResponse> parts =
                open.getLast().inParts(RESPONSE.getSerializedSize(), 1).orElseThrow();
        parts.next(RESPONSE);
        return parts;
    }

    @Test
    void partsAreCollectedWhileTheyFitAQuarterOfTheMemory() {
        RangeResponse last = RangeResponse.newBuilder().setCount(1).build();
        for (int round = 0; round < 2; round++) {
            SlowClient first = unanswered();
            ReplyStream<RangeResponse> collected = firstPart();
            assertEquals(0, first.received());

            SlowClient second = unanswered();
            firstPart();
            assertEquals(-1, second.lengthBytes);
            assertTrue(second.received() > VALUE_BYTES);

            collected.next(last);
            collected.complete();
            assertReadsItsLength(first, RESPONSE.toBuilder().mergeFrom(last).build());
        }
    }

    @Test
    void collectedPartsAreForgottenWhenTheCallFailsOrItsClientLeaves() {
        SlowClient refused = unanswered();
        firstPart().fail(new KvException(ErrorCode.COMPACTED));
        assertEquals(400, refused.status());
        assertEquals(0, memory.usedBytes());

        SlowClient gone = unanswered();
        ReplyStream<RangeResponse> parts = firstPart();
        assertTrue(memory.usedBytes() > VALUE_BYTES);
        gone.leave();
        parts.next(RESPONSE);
        assertEquals(0, memory.usedBytes());
    }

    @Test
    void aResponseIsBrokenOffWhenItsClientStopsReading() {
        var client = new SlowClient("/v3/kv/range", "{\"key\":\"aw==\"}");
        var route = (Route.OfUnary<?, ?, ?>) dispatcher.find(Paths.ALL.get(client.path()));
        UnaryCall.serve(client, route, new GrpcCallMetrics(MetricRegistry.none()).of(route),
                new ResponseBuffers(memory, new MemoryBudget(0), 1), requests);
        Polling.await("the end of the response", () -> client.brokenOff && memory.usedBytes() == 0);
    }

    @Test
    void aResponseIsForgottenWhenItsClientLeaves() {
        SlowClient gone = request();
        assertTrue(gone.received() < VALUE_BYTES);

        gone.leave();

        assertEquals(0, memory.usedBytes());
    }

    /// Sends a request that the service leaves open.
    private SlowClient unanswered() {
        var client = new SlowClient("/v3/kv/range", "{}");
        gateway.handle(client);
        return client;
    }

    @Test
    void refusesAResponseThatCannotBeConverted() {
        SlowClient client = unanswered();
        open.getLast().complete(RESPONSE.toBuilder().mergeFrom(RESPONSE).build());
        assertEquals(TOO_MANY_REQUESTS, client.status());
    }

    @Test
    void anErrorBeforeTheFirstPartReachesTheClient() {
        SlowClient client = unanswered();
        open.getLast().inParts(1L << 30, 1).orElseThrow()
                .fail(new KvException(ErrorCode.COMPACTED));
        assertEquals(400, client.status());
    }

    @Test
    void aClientThatClosedItsSendingHalfGetsTheWholeResponse() {
        unanswered().leave();
        assertEquals(Optional.empty(), open.getLast().inParts(VALUE_BYTES, 1));
    }
}
