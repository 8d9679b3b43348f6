package kv.shell.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.AuthService;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.api.service.Services;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.client.local.MemberCalls;
import org.junit.jupiter.api.Test;

class ConnectionTest {

    private static <T> T stub(Class<T> type, InvocationHandler calls) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @Test
    void sendsThePasswordToTheMembersIfALimitRefusesTheLogin() {
        AuthService limited = stub(AuthService.class, (_, _, arguments) -> {
            ((Reply<?>) arguments[2]).fail(new KvException(StatusCode.RESOURCE_EXHAUSTED, "limit"));
            return null;
        });
        Services services = Services.none().with(AuthService.class, limited);
        var connection = new Connection(_ -> stub(ClientSession.class, (_, _, _) -> services));
        connection.target(ClientOptions.to(List.of("http://127.0.0.1:1")), Duration.ofSeconds(5));
        connection.logInAs(Optional.of(new Login("root", "pw")));

        assertEquals(MemberCalls.passwordMetadata("root", "pw"),
                connection.atMembers(members -> members.context().get().metadata()));
    }

    /// Connects to a session whose warm-up does something, and returns the context of a call.
    private static ClientCall callAfter(BiConsumer<Connection, ClientCall> warmUp) {
        Connection[] connection = new Connection[1];
        connection[0] = new Connection(_ -> stub(ClientSession.class, (_, method, arguments) -> {
            if (method.getName().equals("warmUp")) {
                warmUp.accept(connection[0], (ClientCall) arguments[1]);
            }
            return Services.none();
        }));
        connection[0].target(ClientOptions.to(List.of("a:1")), Duration.ofSeconds(5));
        return connection[0].read(true, caller -> caller.context().get());
    }

    @Test
    void theTimeOfACallBeginsAfterTheWarmUp() {
        var warmNs = new AtomicLong(Long.MAX_VALUE / 2);
        ClientCall call = callAfter((_, _) -> warmNs.set(System.nanoTime()));
        assertTrue(call.deadlineNs() - warmNs.get() >= Duration.ofSeconds(5).toNanos());
    }

    @Test
    void ctrlCEndsTheWarmUpAndItsCall() {
        assertTrue(callAfter((connection, wait) -> {
            connection.cancel();
            assertTrue(wait.cancelled());
        }).cancelled());
    }

    @Test
    void callsAMemberOnlyAtTheUrlsThatTakeTheLoginIfItHasAny() {
        var connection = new Connection(_ -> stub(ClientSession.class,
                (_, _, arguments) -> ((String) arguments[0]).startsWith("https:")));
        connection.target(ClientOptions.to(List.of("https://a:1")), Duration.ofSeconds(5));
        List<String> both = List.of("http://b:1", "https://b:2");
        assertEquals(both, connection.callable(both));

        connection.useToken("secret");
        assertEquals(List.of("https://b:2"), connection.callable(both));
        assertEquals(List.of("http://c:1"), connection.callable(List.of("http://c:1")));
    }
}
