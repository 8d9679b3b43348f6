package kv.server.console;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.api.service.Services;
import kv.api.spi.client.ClientSession;

/// Calls servers whose certificate is not verified. A call with a login fails before it is sent,
/// and the service that takes passwords is missing. Thread-safe.
///
/// @param session accepts any certificate, and presents none
record AnonymousSession(ClientSession session) implements ClientSession {

    @Override
    public Services services() {
        return Services.none();
    }

    @Override
    public Services servicesOf(String endpoint) {
        Services all = session.servicesOf(endpoint);
        return Services.none()
                .with(KvService.class, guarded(all, KvService.class))
                .with(ClusterService.class, guarded(all, ClusterService.class))
                .with(MaintenanceService.class, guarded(all, MaintenanceService.class));
    }

    /// One check for all methods, so that none can be forgotten.
    private static <S> S guarded(Services all, Class<S> type) {
        S service = all.find(type).orElseThrow();
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    if (arguments != null && arguments[0] instanceof CallContext call) {
                        requireNoLogin(call);
                    }
                    try {
                        return method.invoke(service, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private static void requireNoLogin(CallContext call) {
        if (call.metadata("token").or(() -> call.metadata("authorization")).isPresent()) {
            throw KvException.neverSent(ClientSession.UNVERIFIED);
        }
    }

    @Override
    public boolean takesLogin(String url) {
        return false;
    }

    @Override
    public String page(String endpoint, String path) {
        return session.page(endpoint, path);
    }

    @Override
    public String page(String endpoint, String path, Duration timeout) {
        return session.page(endpoint, path, timeout);
    }

    @Override
    public String post(String endpoint, String path, String json, ClientCall call) {
        requireNoLogin(call);
        return session.post(endpoint, path, json, call);
    }

    @Override
    public boolean awaitConnected() {
        return session.awaitConnected();
    }

    @Override
    public void close() {
        session.close();
    }
}
