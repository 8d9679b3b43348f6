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
import kv.api.method.Dispatcher;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.metrics.MetricRegistry;
import org.junit.jupiter.api.Test;

/// Requests responses of 3 MB from a gateway that has memory to convert one of them at a time.
class LargeResponsesTest {

    private static final int VALUE_BYTES = 3_000_000;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final RangeResponse RESPONSE = RangeResponse.newBuilder().addKvs(
            KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[VALUE_BYTES]))).build();

    private final List<Reply<RangeResponse>> open = new ArrayList<>();
    private final MemoryBudget memory = new MemoryBudget(8 * VALUE_BYTES + 1_000_000);
    private final Gateway gateway = new Gateway(
            new Dispatcher(Services.none().with(KvService.class, service())), memory,
            MetricRegistry.none());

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
