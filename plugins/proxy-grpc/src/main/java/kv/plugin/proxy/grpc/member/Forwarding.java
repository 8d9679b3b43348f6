package kv.plugin.proxy.grpc.member;

import com.google.protobuf.MessageLite;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import kv.api.KvException;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.ClusterService;
import kv.api.service.ElectionService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.LockService;
import kv.api.service.MaintenanceService;
import kv.api.service.Reply;
import kv.api.service.Services;

/// Creates services that forward every call to a member. If the member cannot be reached, the call
/// is repeated at the next one, provided that it only reads or never had a connection. Any thread.
///
/// The services are dynamic proxies, because all of their methods would contain the same code.
///
/// @param members the members to which the calls are forwarded
public record Forwarding(Members members) {

    private static final List<Class<?>> TYPES = List.of(KvService.class, LeaseService.class,
            ClusterService.class, MaintenanceService.class, AuthService.class, LockService.class,
            ElectionService.class);

    /// Names of methods that only read, so that they can be repeated.
    private static final Set<String> READS = Set.of("range", "leaseTimeToLive", "leaseLeases",
            "memberList", "status", "hash", "hashKv", "authStatus", "authenticate", "userGet",
            "userList", "roleGet", "roleList", "leader");

    /// The services for all calls except watches.
    public Services services() {
        Services services = Services.none();
        for (Class<?> type : TYPES) {
            services = with(services, type);
        }
        return services;
    }

    private <S> Services with(Services services, Class<S> type) {
        return services.with(type, service(type));
    }

    private <S> S service(Class<S> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (self, method, arguments) -> method.getDeclaringClass() == Object.class
                        ? ofObject(self, method, arguments)
                        : pass(type, method, arguments)));
    }

    private static Object ofObject(Object self, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "equals" -> self == arguments[0];
            case "hashCode" -> 0;
            default -> "a forwarding service";
        };
    }

    /// Forwards a call.
    ///
    /// @param arguments the arguments of the service's method: the call, the request unless it is a
    ///     stream, and the receiver of responses
    private Object pass(Class<?> type, Method method, Object[] arguments) throws Throwable {
        if (arguments.length == 3 && arguments[2] instanceof Reply<?>) {
            new Attempts(type, method, arguments).start();
            return null;
        }
        CallContext call = (CallContext) arguments[0];
        ClientCall passedOn = Caller.forward(call);
        call.onCancel(passedOn::cancel);
        Object[] changed = arguments.clone();
        changed[0] = passedOn;
        return invoke(method, members.next().service(type), changed);
    }

    private static Object invoke(Method method, Object service, Object[] arguments)
            throws Throwable {
        try {
            return method.invoke(service, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /// A call with one response, and its attempts at different members.
    private final class Attempts implements Reply<MessageLite> {

        private final Class<?> type;
        private final Method method;
        private final Object[] arguments;
        private final CallContext call;
        private final Reply<MessageLite> reply;
        private Members.Member member;
        private volatile ClientCall current;
        private int left;

        @SuppressWarnings("unchecked") // the interfaces have a reply of the response's type
        Attempts(Class<?> type, Method method, Object[] arguments) {
            this.type = type;
            this.method = method;
            this.arguments = arguments;
            this.call = (CallContext) arguments[0];
            this.reply = (Reply<MessageLite>) arguments[2];
            this.left = members.size() + 1;
        }

        void start() {
            next();
            call.onCancel(() -> current.cancel());
        }

        private void next() {
            left--;
            member = members.next();
            current = Caller.forward(call);
            if (call.cancelled()) {
                current.cancel(); // the client's cancellation may have missed this attempt
            }
            try {
                invoke(method, member.service(type), new Object[] {current, arguments[1], this});
            } catch (KvException refusal) {
                fail(refusal);
            } catch (Throwable e) {
                throw new IllegalStateException("cannot pass a call on to " + type, e);
            }
        }

        @Override
        public void complete(MessageLite message) {
            reply.complete(message);
        }

        @Override
        public void fail(KvException refusal) {
            members.failed(member, refusal);
            boolean again = refusal.wasNeverSent()
                    || READS.contains(method.getName()) && Refusals.unreachable(refusal);
            if (again && left > 0 && !call.cancelled()) {
                next();
            } else {
                reply.fail(refusal);
            }
        }
    }
}
