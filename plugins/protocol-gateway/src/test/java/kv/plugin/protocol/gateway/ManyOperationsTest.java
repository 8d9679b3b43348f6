package kv.plugin.protocol.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.method.Dispatcher;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import org.junit.jupiter.api.Test;

/// Sends small transactions, of which the memory holds only one at a time once they are decoded.
class ManyOperationsTest {

    private final List<Reply<?>> open = new ArrayList<>();
    private final ClientMemory memory = ClientMemory.of(300_000);
    private final KvService service = (KvService) Proxy.newProxyInstance(
            KvService.class.getClassLoader(), new Class<?>[] {KvService.class},
            (proxy, method, arguments) -> open.add((Reply<?>) arguments[2]));
    private final Gateway gateway = new Gateway(new Dispatcher(
            Services.none().with(KvService.class, service)), memory, MetricRegistry.none());

    private SlowClient txn() {
        var client = new SlowClient("/v3/kv/txn", "{\"compare\":[" + "{},".repeat(999) + "{}]}");
        gateway.handle(client);
        return client;
    }

    @Test
    void operationsCountUntilTheCallEndsOrItsClientLeaves() {
        txn();
        assertTrue(memory.requests().usedBytes() > 100_000);
        assertEquals(500, txn().status()); // as in etcd, "too many requests" is Unknown

        open.removeLast().fail(new KvException(ErrorCode.COMPACTED));
        assertEquals(0, memory.requests().usedBytes());

        txn().leave();
        assertEquals(1, open.size());
        assertEquals(0, memory.requests().usedBytes());
    }
}
