package kv.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.member.call.local.LocalCall;
import kv.member.call.local.LocalCallHandler;
import kv.member.cluster.peer.LeaseMessages;
import kv.member.service.lease.expiry.LeaderLeases;
import kv.tck.http.TestExchange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// HTTP requests whose client disconnects while they wait.
class DepartedClientsTest {

    private final List<Runnable> closeActions = new ArrayList<>();

    private TestExchange request(String method, String path, byte[] body) {
        return new TestExchange(method, path, body) {
            @Override
            public void onClose(Runnable action) {
                closeActions.add(action);
            }
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLocalCallStartsAfterItsLoginOnlyIfItsClientStillWaits(boolean leaves) {
        var login = new CompletableFuture<Identity>();
        var checks = (LocalCallHandler.CallerChecks) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LocalCallHandler.CallerChecks.class},
                (proxy, method, arguments) -> login);
        List<Runnable> started = new ArrayList<>();
        var handler = new LocalCallHandler(1, checks, null, started::add);
        handler.add(LocalCall.forRoot("a", (request, user) -> Map.of()));

        handler.handle(request("GET", "/kvd/a", new byte[0]));
        if (leaves) {
            closeActions.forEach(Runnable::run);
        }
        login.complete(Identity.NONE);

        assertEquals(leaves ? 0 : 1, started.size());
    }

    @Test
    void aForwardedRequestForTheTimeToLiveIsCancelledWhenTheFollowerGivesUp() {
        List<CallContext> calls = new ArrayList<>();
        var leader = (LeaderLeases) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {LeaderLeases.class},
                (proxy, method, arguments) -> calls.add((CallContext) arguments[0]));
        new LeaseHandler(leader).handle(request("POST", "/leases/internal",
                LeaseMessages.wrap(LeaseTimeToLiveRequest.newBuilder().setID(1).build())));
        assertFalse(calls.getFirst().cancelled());

        closeActions.forEach(Runnable::run);

        assertTrue(calls.getFirst().cancelled());
    }
}
