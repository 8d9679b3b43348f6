package kv.api.method;

import com.google.protobuf.MessageLite;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;

/// Implements a service's interface by the [Route]s of its methods, so that every call passes the
/// gate. It is a dynamic proxy: a new method of the interface cannot be left unchecked. Immutable.
///
/// @param service the service behind the gate
/// @param gate the gate of the routes
/// @param routes the service's routes, keyed by the lower-case method name
record GatedService(Object service, CallGate gate, Map<String, Route<?, ?>> routes)
        implements InvocationHandler {

    /// Returns the services with the one of `type` wrapped in a proxy that calls the gate.
    ///
    /// @param all the routes of `services`
    static <S> Services addProxy(
            Services services, Class<S> type, CallGate gate, Collection<Route<?, ?>> all) {
        Map<String, Route<?, ?>> routes = all.stream()
                .filter(route -> route.method().service() == type)
                .collect(Collectors.toMap(
                        route -> routeKey(route.method().fullName()), route -> route));
        S service = unwrap(type, services.find(type).orElseThrow(), gate);
        return services.with(type, type.cast(Proxy.newProxyInstance(type.getClassLoader(),
                new Class<?>[] {type}, new GatedService(service, gate, routes))));
    }

    /// Returns the services with the proxy of `type` replaced by the service that it wraps.
    static <S> Services removeProxy(Services services, Class<S> type, CallGate gate) {
        return services.find(type).map(service -> services.with(type, unwrap(type, service, gate)))
                .orElse(services);
    }

    /// Returns the wrapped service if `service` is a proxy for this gate, otherwise `service`
    /// itself.
    static <S> S unwrap(Class<S> type, S service, CallGate gate) {
        return Proxy.isProxyClass(service.getClass())
                && Proxy.getInvocationHandler(service) instanceof GatedService gated
                && gated.gate == gate ? type.cast(gated.service) : service;
    }

    private static String routeKey(String name) {
        return name.substring(name.indexOf('/') + 1).toLowerCase(Locale.ROOT);
    }

    @Override
    public Object invoke(Object proxy, java.lang.reflect.Method method, Object[] arguments) {
        if (method.getDeclaringClass() == Object.class) {
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> service.hashCode();
                default -> service + " behind the gate";
            };
        }
        return call(
                Objects.requireNonNull(routes.get(routeKey(method.getName())), method::toString),
                (CallContext) arguments[0], arguments[1], arguments[arguments.length - 1]);
    }

    @SuppressWarnings("unchecked") // the interface's method has the types of its route
    private <Q extends MessageLite, R extends MessageLite> Object call(
            Route<Q, R> route, CallContext call, Object request, Object reply) {
        if (route instanceof Route.OfUnary<?, Q, R> unary) {
            unary.call(call, (Q) request, (Reply<R>) reply);
            return null;
        }
        Q only = route instanceof Route.OfServerStreaming ? (Q) request : null;
        if (call instanceof ClientCall && gate instanceof EventLoopGate loopGate) {
            GatedStream<R> tracked =
                    GatedStream.of(loopGate.bindToLoop(call), (ReplyStream<R>) reply);
            loopGate.openCalls().track(tracked);
            GatedStream<R> stream = GatedStream.of(tracked, tracked);
            return loopGate.open(() -> open(route, only, stream), stream);
        }
        return open(route, only, GatedStream.of(call, (ReplyStream<R>) reply));
    }

    /// @return the sink for further requests; null for a server-streaming method, which has only
    ///     one
    private static <Q extends MessageLite, R extends MessageLite> RequestSink<Q> open(
            Route<Q, R> route, Q request, GatedStream<R> stream) {
        if (route instanceof Route.OfBidirectional<?, Q, R> both) {
            return both.open(stream, stream);
        }
        ((Route.OfServerStreaming<?, Q, R>) route).call(stream, request, stream);
        return null;
    }
}
