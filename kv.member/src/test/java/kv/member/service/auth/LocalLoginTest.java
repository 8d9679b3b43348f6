package kv.member.service.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.api.spi.http.HttpExchange;
import kv.member.call.CallAuthorizer;
import kv.member.call.CallerIdentifier;
import org.junit.jupiter.api.Test;

/// Tests which user a request is attributed to, on a connection with root's certificate.
class LocalLoginTest {

    /// A token is the name of its user.
    private static final CallerIdentifier CALLERS = new CallerIdentifier() {
        @Override
        public Identity identify(CallContext call) {
            return new Identity(CallerIdentifier.token(call).or(call::commonName).orElseThrow(), 1);
        }

        @Override
        public boolean knowsLogin(CallContext call) {
            return true;
        }

        @Override
        public Identity memberIdentity() {
            return Identity.NONE;
        }
    };

    private static String user(Map<String, String> headers) {
        var exchange = (HttpExchange) Proxy.newProxyInstance(HttpExchange.class.getClassLoader(),
                new Class<?>[] {HttpExchange.class}, (self, method, arguments) ->
                        switch (method.getName()) {
                            case "header" -> Optional.ofNullable(headers.get(arguments[0]));
                            case "commonName" -> Optional.of("root");
                            case "caller" -> InvocationHandler.invokeDefault(self, method);
                            default -> null;
                        });
        return new LocalLogin(new CallAuthorizer(CALLERS, null, null), null, null)
                .identify(exchange).join().user();
    }

    @Test
    void aCertificateNamesItsHolder() {
        assertEquals("root", user(Map.of()));
    }

    @Test
    void theCertificateOfAProxyOrABrowserGivesNoRightsToThoseWhoSendThroughIt() {
        assertEquals("", user(Map.of("x-forwarded-for", "10.0.0.7")));
        assertEquals("", user(Map.of("forwarded", "for=10.0.0.7")));
        assertEquals("", user(Map.of("origin", "https://example.org")));
        assertEquals("alice",
                user(Map.of("x-forwarded-for", "10.0.0.7", "authorization", "Bearer alice")));
    }
}
