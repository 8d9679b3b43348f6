package kv.api.method;

import com.google.protobuf.MessageLite;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadFactory;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.CallGate;
import kv.api.service.Services;

/// Finds the [Route] of a call by the method name. Each server protocol creates one dispatcher.
/// Immutable.
public final class Dispatcher {

    private final Map<String, Route<?, ?>> routes = new LinkedHashMap<>();
    private final Set<String> services = new HashSet<>();

    /// Binds every method of [Methods#ALL] whose service is among `offered`. If `offered` contains
    /// a [CallGate], every call passes through it once, also if the services are already behind
    /// that gate.
    public Dispatcher(Services offered) {
        CallGate gate = offered.find(CallGate.class).orElse(CallGate.OPEN);
        for (Method<?, ?, ?> method : Methods.ALL) {
            bind(method, offered, gate).ifPresent(route -> {
                routes.put(method.fullName(), route);
                services.add(serviceOf(method.fullName()));
            });
        }
    }

    /// Puts the services of the table behind the [CallGate] that `offered` contains. A call of
    /// their Java methods is then checked like one that arrives through a protocol. The gate's
    /// refusal is thrown, or passed to the reply if the call had to wait.
    ///
    /// @throws IllegalArgumentException if `offered` contains no gate
    public static Services behindGate(Services offered) {
        CallGate gate = offered.find(CallGate.class)
                .orElseThrow(() -> new IllegalArgumentException("the services have no gate"));
        Collection<Route<?, ?>> routes = new Dispatcher(offered).routes();
        Services gated = offered;
        for (Class<?> type : routes.stream().map(route -> route.method().service()).distinct()
                .toList()) {
            gated = GatedService.addProxy(gated, type, gate, routes);
        }
        return gated;
    }

    /// Gives services that are behind a gate an event loop for every [kv.api.service.ClientCall],
    /// which has none. Such a call may then be made from any thread, and gets its replies and
    /// refusals on this loop. Services without a gate are returned as they are.
    ///
    /// @param threads creates the loop's thread, which ends when it has no work
    public static Services withLoop(Services offered, ThreadFactory threads) {
        return withLoop(offered, threads, new CompletableFuture<>());
    }

    /// Like [#withLoop(Services, ThreadFactory)], for a caller that outlives the services.
    ///
    /// @param stopped when it completes or fails, the unfinished calls and streams on the loop fail
    ///     with `server stopped`
    public static Services withLoop(
            Services offered, ThreadFactory threads, CompletionStage<?> stopped) {
        Optional<CallGate> gate = offered.find(CallGate.class);
        if (gate.isEmpty()) {
            return offered;
        }
        Services bare = offered;
        for (Method<?, ?, ?> method : Methods.ALL) {
            bare = GatedService.removeProxy(bare, method.service(), gate.get());
        }
        EventLoopGate loopGate = EventLoopGate.of(gate.get(), threads);
        stopped.whenComplete((result, failure) -> loopGate.openCalls().failAll());
        return behindGate(bare.with(CallGate.class, loopGate));
    }

    private static <S, Q extends MessageLite, R extends MessageLite> Optional<Route<Q, R>> bind(
            Method<S, Q, R> method, Services offered, CallGate gate) {
        Optional<S> found = offered.find(method.service())
                .map(service -> GatedService.unwrap(method.service(), service, gate));
        return found.map(service -> switch (method) {
            case Unary<S, Q, R> unary -> new Route.OfUnary<>(unary, service, gate);
            case ServerStreaming<S, Q, R> streaming ->
                    new Route.OfServerStreaming<>(streaming, service, gate);
            case Bidirectional<S, Q, R> both -> new Route.OfBidirectional<>(both, service, gate);
        });
    }

    /// All available methods, in the order of the table.
    public Collection<Route<?, ?>> routes() {
        return Collections.unmodifiableCollection(routes.values());
    }

    /// Finds the route of a method.
    ///
    /// @param fullName such as `etcdserverpb.KV/Put`, without a leading slash
    /// @throws KvException `Unimplemented`, with the text of etcd's gRPC library, if the method is
    ///         not available
    public Route<?, ?> find(String fullName) {
        Route<?, ?> route = routes.get(fullName);
        if (route == null) {
            throw refusal(fullName);
        }
        return route;
    }

    /// The error for a call to a method that is not available.
    public KvException refusal(String fullName) {
        return new KvException(StatusCode.UNIMPLEMENTED, unknown(fullName));
    }

    private String unknown(String fullName) {
        String service = serviceOf(fullName);
        return services.contains(service)
                ? "unknown method " + fullName.substring(service.length() + 1)
                        + " for service " + service
                : "unknown service " + service;
    }

    private static String serviceOf(String fullName) {
        int slash = fullName.lastIndexOf('/');
        return slash < 0 ? fullName : fullName.substring(0, slash);
    }
}
