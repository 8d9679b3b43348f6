package kv.admin.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import kv.api.spi.client.ClientSession;
import kv.client.call.Caller;
import org.junit.jupiter.api.Test;

class VisitTest {

    private static <T> T returning(Class<T> type, Object result) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> result));
    }

    @Test
    void maintenanceHasTheTokenOfTheUserAndNoDeadline() {
        Map<String, String> token = Map.of("token", "t");
        var visit = new Visit(null, returning(ClientSession.class, null),
                returning(Credentials.class, token), "root");

        for (Caller caller : List.of(visit.member("m1"), visit.unlimitedCluster())) {
            assertEquals(Long.MAX_VALUE, caller.context().get().deadlineNs());
            assertEquals(token, caller.context().get().metadata());
        }
    }
}
