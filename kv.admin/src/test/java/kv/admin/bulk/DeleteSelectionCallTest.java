package kv.admin.bulk;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import kv.admin.frame.Credentials;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;
import kv.client.keys.KeyRange;
import org.junit.jupiter.api.Test;

class DeleteSelectionCallTest {

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /// The time of a deletion grows with the number of its keys.
    @Test
    void givesTheClusterMinutesForADeletion() {
        var deadlineNs = new AtomicLong();
        Services services = Services.none().with(KvService.class,
                proxy(KvService.class, (service, method, arguments) -> {
                    deadlineNs.set(((ClientCall) arguments[0]).deadlineNs());
                    ((Reply<?>) arguments[2]).fail(new KvException(ErrorCode.NO_SPACE));
                    return null;
                }));
        var visit = new Visit(Values.ofQuery(List.of(), Map.of()),
                proxy(ClientSession.class, (session, method, arguments) -> services),
                proxy(Credentials.class, (credentials, method, arguments) -> Map.of()), "root");
        List<KeyRange> folder = List.of(KeyRange.prefix(ByteString.copyFromUtf8("/a/")));
        long startNs = System.nanoTime();

        assertThrows(KvException.class,
                () -> DeleteSelectionCall.deleteUnchanged(visit, folder, new Journals()));

        assertTrue(deadlineNs.get() - startNs >= Duration.ofMinutes(5).toNanos());
    }
}
