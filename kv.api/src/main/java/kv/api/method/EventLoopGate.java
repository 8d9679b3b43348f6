package kv.api.method;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.AdmittedStream;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;

/// A call gate that also supplies an event loop to each [ClientCall], which has none. Without a
/// loop, the services would reply on whichever thread produces the result.
///
/// @param gate checks the calls
/// @param loop runs tasks one after the other
/// @param openCalls the unfinished calls on that loop
record EventLoopGate(CallGate gate, Executor loop, OpenCalls openCalls) implements CallGate {

    private static final long IDLE_SECONDS = 1;

    static EventLoopGate of(CallGate gate, ThreadFactory threads) {
        var loop = new ThreadPoolExecutor(
                1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
        loop.allowCoreThreadTimeOut(true);
        return new EventLoopGate(gate, loop, new OpenCalls());
    }

    /// Returns a view of the call whose event loop is this gate's loop.
    CallContext bindToLoop(CallContext call) {
        return new LoopBoundCall(call, loop);
    }

    /// Runs a step of a call on the loop, and passes its exceptions to `fail`, because no protocol
    /// catches them there.
    void runOnLoop(Runnable step, Consumer<KvException> fail) {
        loop.execute(() -> {
            try {
                step.run();
            } catch (KvException refusal) {
                fail.accept(refusal);
            } catch (RuntimeException e) {
                fail.accept(new KvException(StatusCode.INTERNAL, e.toString()));
                throw e;
            }
        });
    }

    /// Opens a stream on the event loop, and returns a sink that delivers the stream's requests on
    /// that loop too.
    <Q> RequestSink<Q> open(Supplier<RequestSink<Q>> opening, StreamCall call) {
        var opened = new AtomicReference<RequestSink<Q>>();
        runOnLoop(() -> opened.set(opening.get()), call::revoke);
        return new RequestSink<>() {
            @Override
            public void next(Q request) {
                pass(sink -> sink.next(request));
            }

            @Override
            public void halfClosed() {
                pass(RequestSink::halfClosed);
            }

            private void pass(Consumer<RequestSink<Q>> step) {
                runOnLoop(() -> Optional.ofNullable(opened.get()).filter(sink -> !call.cancelled())
                        .ifPresent(step), call::revoke);
            }
        };
    }

    @Override
    public <Q extends MessageLite> Q clean(Q request) {
        return gate.clean(request);
    }

    @Override
    public <R extends MessageLite> void serve(CallContext call, String method,
            MessageLite request, Reply<R> reply, BiConsumer<CallContext, Reply<R>> service) {
        gate.serve(call, method, request, reply, service);
    }

    @Override
    public <R extends MessageLite> AdmittedStream<R> open(
            CallContext call, String method, ReplyStream<R> reply, Consumer<KvException> revoked) {
        return gate.open(call, method, reply, revoked);
    }

    @Override
    public void begin(CallContext call, Runnable serve, Consumer<KvException> refuse) {
        gate.begin(call, serve, refuse);
    }

    @Override
    public void begin(
            CallContext call, MessageLite request, Runnable serve, Consumer<KvException> refuse) {
        gate.begin(call, request, serve, refuse);
    }

    @Override
    public void admit(CallContext call, MessageLite request) {
        gate.admit(call, request);
    }

    @Override
    public BooleanSupplier admitLasting(CallContext call, MessageLite request) {
        return gate.admitLasting(call, request);
    }

    @Override
    public Runnable admitStream(CallContext call, String method, Consumer<KvException> revoked) {
        return gate.admitStream(call, method, revoked);
    }

    private record LoopBoundCall(CallContext call, Executor loop) implements CallContext {

        @Override
        public long deadlineNs() {
            return call.deadlineNs();
        }

        @Override
        public Optional<String> metadata(String key) {
            return call.metadata(key);
        }

        @Override
        public String peer() {
            return call.peer();
        }

        @Override
        public boolean cancelled() {
            return call.cancelled();
        }

        @Override
        public void onCancel(Runnable action) {
            call.onCancel(() -> loop.execute(action));
        }
    }
}
