package kv.plugin.protocol.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import kv.api.method.Dispatcher;
import kv.api.service.LockService;
import kv.api.service.Services;
import kv.api.spi.http.WebSocket;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.plugin.protocol.gateway.call.SocketExchange;
import kv.tck.http.TestExchange;
import org.junit.jupiter.api.Test;

class SocketCallTest {

    private final List<String> called = new ArrayList<>();

    private <T> T recording(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, given) -> called.add(method.getName())));
    }

    /// An unread message would hide that the client has closed the socket.
    @Test
    void readsOnWhileAUnaryCallWaits() {
        var handshake = new SlowClient("/v3/lock/lock", "{}");
        Services services = Services.none().with(LockService.class, recording(LockService.class));
        new Gateway(new Dispatcher(services), ClientMemory.small(),
                MetricRegistry.none()).handle(
                new SocketExchange(handshake, recording(WebSocket.class), handshake.body()));
        assertEquals(List.of("read", "onClose", "lock"), called);
    }

    @Test
    void refusesAnInvalidHandshakeAsEtcdDoes() {
        TestExchange handshake = TestExchange.get("/v3/watch").withHeader("Upgrade", "websocket");
        new Gateway(new Dispatcher(Services.none()), ClientMemory.small(),
                MetricRegistry.none()).handle(handshake);
        assertEquals(400, handshake.status());
    }
}
