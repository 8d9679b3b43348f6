package kv.simulation.plant;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.CallContext;
import kv.api.service.KvService;
import kv.api.service.LockService;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.member.call.CleanUpCall;
import kv.member.service.concurrency.MemberLock;
import kv.simulation.world.ImpatientCall;

/// Wraps the services of a member with planted bugs.
final class BuggyServices {

    private BuggyServices() {
    }

    /// Creates services that execute linearizable reads as serializable ones, without confirming
    /// leadership.
    static Services readsAnything(Services real) {
        KvService kv = real.find(KvService.class).orElseThrow();
        return real.with(KvService.class, instead(KvService.class, kv, (proxy, method, args) -> {
            if (method.getName().equals("range")) {
                args[1] = ((RangeRequest) args[1]).toBuilder().setSerializable(true).build();
            }
            return call(kv, method, args);
        }));
    }

    /// Creates services that do not notice when a client gives up a write.
    static Services ignoresGivingUp(Services real) {
        KvService kv = real.find(KvService.class).orElseThrow();
        return real.with(KvService.class, instead(KvService.class, kv, (proxy, method, args) -> {
            if (args[0] instanceof ImpatientCall impatient) {
                args[0] = impatient.delegate();
            }
            return call(kv, method, args);
        }));
    }

    /// Creates a lock service whose clean-up deletes its key without a condition, as etcd's does.
    static Services cleansUpBlindly(Services real) {
        KvService kv = real.find(KvService.class).orElseThrow();
        KvService blind = instead(KvService.class, kv, (proxy, method, args) -> {
            if (args[0] instanceof CleanUpCall && args[1] instanceof TxnRequest removal) {
                args[1] = removal.toBuilder().clearCompare().build();
            }
            return call(kv, method, args);
        });
        return real.with(LockService.class,
                new MemberLock(real.with(KvService.class, blind), (_, _) -> { }, () -> true));
    }

    /// Creates services that restart a watcher after a compacted range without informing the
    /// client.
    static Services skipsCompacted(Services real) {
        WatchService watch = real.find(WatchService.class).orElseThrow();
        return real.with(WatchService.class,
                (call, reply) -> Skipping.open(watch, call, reply));
    }

    static <T> T instead(Class<T> type, T real, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(
                real.getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }

    static Object call(Object real, Method method, Object[] args) throws Throwable {
        try {
            return method.invoke(real, args);
        } catch (InvocationTargetException failed) {
            throw failed.getCause();
        }
    }

    /// A watch stream that hides compactions from the client.
    private static final class Skipping
            implements ReplyStream<WatchResponse>, RequestSink<WatchRequest> {

        private final ReplyStream<WatchResponse> reply;
        private RequestSink<WatchRequest> real;
        private WatchCreateRequest asked = WatchCreateRequest.getDefaultInstance();

        private Skipping(ReplyStream<WatchResponse> reply) {
            this.reply = reply;
        }

        static Skipping open(WatchService watch, CallContext call,
                ReplyStream<WatchResponse> reply) {
            Skipping stream = new Skipping(reply);
            stream.real = watch.watch(call, stream);
            return stream;
        }

        @Override
        public boolean ready() {
            return reply.ready();
        }

        @Override
        public void onReady(Runnable action) {
            reply.onReady(action);
        }

        @Override
        public void next(WatchResponse message) {
            if (message.getCompactRevision() > 0) {
                real.next(WatchRequest.newBuilder().setCreateRequest(asked.toBuilder()
                        .setStartRevision(message.getCompactRevision() + 1)).build());
            } else {
                reply.next(message);
            }
        }

        @Override
        public void complete() {
            reply.complete();
        }

        @Override
        public void fail(KvException refusal) {
            reply.fail(refusal);
        }

        @Override
        public void next(WatchRequest request) {
            if (request.hasCreateRequest()) {
                asked = request.getCreateRequest();
            }
            real.next(request);
        }

        @Override
        public void halfClosed() {
            real.halfClosed();
        }
    }
}
