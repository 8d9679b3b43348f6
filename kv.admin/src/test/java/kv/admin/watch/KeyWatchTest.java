package kv.admin.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kv.admin.frame.Credentials;
import kv.admin.frame.Masks;
import kv.admin.frame.Values;
import kv.admin.frame.Visit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientSession;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyWatchTest {

    private static <T> T fake(Class<T> type, InvocationHandler methods) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, methods));
    }

    @ParameterizedTest
    @CsvSource({"CANCELED, slow, UNAVAILABLE", "UNKNOWN, context canceled, UNAVAILABLE",
        "PERMISSION_DENIED, no, PERMISSION_DENIED"})
    void aCanceledStreamLetsThePageReconnect(StatusCode sent, String text, StatusCode shown) {
        WatchService service = (call, responses) -> {
            responses.fail(new KvException(sent, text));
            @SuppressWarnings("unchecked") // it ignores all requests
            RequestSink<WatchRequest> requests =
                    fake(RequestSink.class, (proxy, method, arguments) -> null);
            return requests;
        };
        Services services = Services.none().with(WatchService.class, service);
        var visit = new Visit(Values.ofBody(List.of(), ""),
                fake(ClientSession.class, (proxy, method, arguments) -> services),
                fake(Credentials.class, (proxy, method, arguments) -> Map.of()), "");
        try (var watch = new KeyWatch(visit, Masks.of(List.of()))) {
            assertEquals(shown,
                    assertThrows(KvException.class, () -> watch.next(Duration.ZERO)).status());
        }
    }
}
