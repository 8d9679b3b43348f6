package kv.server.telemetry;

import com.google.protobuf.MessageLite;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Locale;
import java.util.Set;
import kv.api.service.CallContext;
import kv.api.service.Reply;

/// Measures the calls of any service through a dynamic proxy. For services that are called often,
/// there are faster classes, such as [TimedKv].
///
/// @param service the measured service
/// @param methods names of the measured methods; if empty, all methods with a single response are
///     measured
/// @param times receives the durations
record TimedCalls(Object service, Set<String> methods, RequestTimes times)
        implements InvocationHandler {

    /// Wraps a service, so that its calls are measured.
    static <S> S over(Class<S> type, S service, Set<String> methods, RequestTimes times) {
        return type.cast(Proxy.newProxyInstance(TimedCalls.class.getClassLoader(),
                new Class<?>[] {type}, new TimedCalls(service, methods, times)));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        int last = arguments == null ? 0 : arguments.length - 1;
        boolean measured = (methods.isEmpty() || methods.contains(method.getName()))
                && last > 0 && arguments[last] instanceof Reply<?>;
        if (!measured) {
            return call(method, arguments);
        }
        RequestTimes.Kind kind = times.kind(type(method.getName()), fullName(method));
        TimedReply<?> timed = new TimedReply<>(kind, (CallContext) arguments[0],
                (MessageLite) arguments[1], kind.now(), (Reply<?>) arguments[last]);
        arguments[last] = timed;
        try {
            return call(method, arguments);
        } catch (RuntimeException refusal) {
            kind.refused(timed);
            throw refusal;
        }
    }

    /// Returns the name of the gRPC method, such as `/etcdserverpb.Auth/UserAdd` for
    /// `AuthService.userAdd`.
    private static String fullName(Method method) {
        String service = method.getDeclaringClass().getSimpleName().replaceFirst("Service$", "");
        return "/etcdserverpb." + service + "/" + capitalized(method.getName());
    }

    private static String capitalized(String method) {
        return method.substring(0, 1).toUpperCase(Locale.ROOT) + method.substring(1);
    }

    private Object call(Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(service, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /// Returns etcd's name for the request type: `AuthUserAdd` for `userAdd`, `LeaseGrant` for
    /// `leaseGrant`.
    private static String type(String method) {
        String name = capitalized(method);
        return name.startsWith("User") || name.startsWith("Role") ? "Auth" + name : name;
    }
}
