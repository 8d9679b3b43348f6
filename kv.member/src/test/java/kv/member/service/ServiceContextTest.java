package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.member.call.CallerIdentifier;
import org.junit.jupiter.api.Test;

class ServiceContextTest {

    private static <T> T answering(Class<T> type, Supplier<?> answer) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> answer.get()));
    }

    private static String holder(String peer, Supplier<Identity> identity) {
        CallerIdentifier callers = answering(CallerIdentifier.class, identity);
        return new ServiceContext(null, callers, null, null, null, null, null)
                .holder(answering(CallContext.class, () -> peer));
    }

    @Test
    void theHolderIsTheUserOrElseTheConnection() {
        assertEquals("user app", holder("192.0.2.1:7", () -> new Identity("app", 1)));
        assertEquals("connection 192.0.2.1:7", holder("192.0.2.1:7", () -> Identity.NONE));
        assertEquals("a local client", holder("", () -> Identity.NONE));
    }

    @Test
    void anInvalidTokenCountsForItsConnection() {
        assertEquals("connection 192.0.2.1:7", holder("192.0.2.1:7", () -> {
            throw new KvException(ErrorCode.INVALID_AUTH_TOKEN);
        }));
    }
}
