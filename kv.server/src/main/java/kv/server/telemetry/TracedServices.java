package kv.server.telemetry;

import com.google.protobuf.MessageLite;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kv.api.KvException;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
import kv.api.service.ClusterService;
import kv.api.service.ElectionService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.LockService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;

/// Executes the calls of a service. Creates one span for each traced call and one for its
/// execution. Any thread.
///
/// @param service the service that executes the calls
/// @param prefix beginning of the methods' names, such as `etcdserverpb.KV/`
/// @param tracer decides which calls are traced
public record TracedServices(Object service, String prefix, Tracer tracer)
        implements InvocationHandler {

    private static final Map<Class<?>, String> PREFIXES = Map.of(
            KvService.class, "etcdserverpb.KV/",
            WatchService.class, "etcdserverpb.Watch/",
            LeaseService.class, "etcdserverpb.Lease/",
            ClusterService.class, "etcdserverpb.Cluster/",
            MaintenanceService.class, "etcdserverpb.Maintenance/",
            AuthService.class, "etcdserverpb.Auth/",
            LockService.class, "v3lockpb.Lock/",
            ElectionService.class, "v3electionpb.Election/");

    /// Wraps services so that their calls are traced.
    public static Services over(Services services, Tracer tracer) {
        Services traced = services;
        for (Map.Entry<Class<?>, String> type : PREFIXES.entrySet()) {
            traced = traced(traced, type.getKey(), type.getValue(), tracer);
        }
        return traced;
    }

    private static <S> Services traced(
            Services services, Class<S> type, String prefix, Tracer tracer) {
        return services.find(type).map(service -> services.with(type, type.cast(
                Proxy.newProxyInstance(TracedServices.class.getClassLoader(), new Class<?>[] {type},
                        new TracedServices(service, prefix, tracer))))).orElse(services);
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (arguments == null || !(arguments[0] instanceof CallContext context)) {
            return call(method, arguments);
        }
        String name = method.getName();
        Optional<Span> traced = tracer.call(
                prefix + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1),
                context.metadata(TraceParent.KEY));
        if (traced.isEmpty()) {
            return call(method, arguments);
        }
        Span span = traced.get();
        int last = arguments.length - 1;
        boolean streamed = arguments[last] instanceof ReplyStream<?>;
        Optional<Span> execution = last == 1 ? Optional.empty()
                : Execution.of(arguments[1], streamed)
                        .map(what -> span.child(what.name(), what.attributes()));
        var ends = new SpanEnds(span, execution);
        if (streamed) {
            arguments[0] = new StreamContext(context, ends);
            arguments[last] = new TracedStream<>(cast((ReplyStream<?>) arguments[last]), ends);
        } else if (arguments[last] instanceof Reply<?> reply) {
            arguments[last] = new TracedReply<>(cast(reply), ends);
        }
        try {
            Object result = call(method, arguments);
            return result instanceof RequestSink<?> requests
                    ? new TracedRequests<>(requests, span, ends) : result;
        } catch (KvException refusal) {
            ends.fail(refusal);
            throw refusal;
        }
    }

    @SuppressWarnings("unchecked") // the reply gets only messages that the service has for it
    private static Reply<MessageLite> cast(Reply<?> reply) {
        return (Reply<MessageLite>) reply;
    }

    @SuppressWarnings("unchecked")
    private static ReplyStream<MessageLite> cast(ReplyStream<?> stream) {
        return (ReplyStream<MessageLite>) stream;
    }

    private Object call(Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(service, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
