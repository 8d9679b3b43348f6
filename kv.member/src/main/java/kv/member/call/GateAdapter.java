package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.service.AdmittedStream;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;

/// Adapts the member's [ServiceGate] to the `CallGate` interface that the routes of `kv.api` use,
/// for the calls of one origin. Any thread.
record GateAdapter(ServiceGate gate, CallOrigin origin) implements CallGate {

    @Override
    public <Q extends MessageLite> Q clean(Q request) {
        return RequestCleaner.clean(request);
    }

    @Override
    public <R extends MessageLite> void serve(CallContext context, String method,
            MessageLite request, Reply<R> reply, BiConsumer<CallContext, Reply<R>> service) {
        new TrackedUnary<>(this, context, method, request, reply, service).begin();
    }

    @Override
    public <R extends MessageLite> AdmittedStream<R> open(CallContext context, String method,
            ReplyStream<R> reply, Consumer<KvException> revoked) {
        return new TrackedStream<>(this, context, method, reply).open(revoked);
    }

    @Override
    public void begin(CallContext context, Runnable serve, Consumer<KvException> refuse) {
        gate.authorizer().awaitLogin(context, null, serve, refuse);
    }

    @Override
    public void begin(CallContext context, MessageLite request, Runnable serve,
            Consumer<KvException> refuse) {
        gate.authorizer().awaitLogin(context, request, serve, refuse);
    }

    @Override
    public void admit(CallContext context, MessageLite request) {
        checkOnly(context, "", request);
    }

    @Override
    public BooleanSupplier admitLasting(CallContext context, MessageLite request) {
        return gate.authorizer().checkLasting(checkOnly(context, "", request));
    }

    @Override
    public Runnable admitStream(
            CallContext context, String method, Consumer<KvException> revoked) {
        return gate.superviseStream(checkOnly(context, method, null), revoked);
    }

    /// Runs the gate's checks for a plugin that only asks whether a call is allowed.
    private TrackedCall checkOnly(CallContext context, String method, MessageLite request) {
        var call = new TrackedCall(context, origin, method, request, gate.clock(), CallTrace.NONE);
        gate.admit(call, false);
        return call;
    }

    /// Begins the trace of a call that arrives now.
    CallTrace startTrace(CallContext context, String method, boolean streamed) {
        return origin == CallOrigin.CLIENT
                ? gate.traces().start(context, method, streamed) : CallTrace.NONE;
    }
}
