package kv.plugin.protocol.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kv.api.method.Dispatcher;
import kv.api.service.CallContext;
import kv.api.service.KvService;
import kv.api.service.Services;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// What a service that does not respond learns about its client.
@Timeout(60)
class CancellationTest {

    private final SlowClient client = new SlowClient("/v3/kv/range", "{}");

    private static CallContext callOf(HttpExchange request) {
        List<CallContext> calls = new ArrayList<>();
        var service = (KvService) Proxy.newProxyInstance(KvService.class.getClassLoader(),
                new Class<?>[] {KvService.class},
                (proxy, method, arguments) -> calls.add((CallContext) arguments[0]));
        new Gateway(new Dispatcher(Services.none().with(KvService.class, service)),
                ClientMemory.small(), MetricRegistry.none()).handle(request);
        return calls.getFirst();
    }

    @Test
    void aCallIsCancelledWhenItsClientLeaves() {
        CallContext call = callOf(client);
        assertEquals(Long.MAX_VALUE, call.deadlineNs());
        assertFalse(call.cancelled());
        client.leave();
        assertTrue(call.cancelled());
    }

    @Test
    void aCallReportsItsDeadlineAndIsCancelledThen() throws InterruptedException {
        long earliestNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        CallContext call = callOf(client.withHeader("Grpc-Timeout", "1S"));
        var cancelled = new CountDownLatch(1);
        call.onCancel(cancelled::countDown);
        cancelled.await();
        assertTrue(call.cancelled());
        assertTrue(call.deadlineNs() - earliestNs >= 0);
        assertTrue(System.nanoTime() - call.deadlineNs() >= 0);
    }
}
