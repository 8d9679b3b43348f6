package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.service.AdmittedStream;
import kv.api.service.CallContext;
import kv.api.service.CallGate;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.member.audit.Audit;
import kv.member.command.Callers;
import kv.member.loop.Clock;
import kv.member.loop.SmallCalls;
import kv.member.traffic.Traffic;
import kv.store.auth.AuthState;

/// The outermost gate of a member. It has other gates check a call, and reports the call whether
/// they refuse it or not. Any thread.
///
/// @param checks refuses calls that the member cannot serve, or the caller may not make
/// @param parts identify the caller, and receive the reports
/// @param within the service that makes these calls for its clients, such as `Lock`; empty if
///     clients make them
public record TrackingGate(CallGate checks, Parts parts, String within) implements CallGate {

    /// What all gates of a member share.
    ///
    /// @param users returns the latest users
    public record Parts(Clock clock, Callers callers, Supplier<AuthState> users,
            Admission admission, Traffic traffic, Audit audit, SmallCalls smallCalls) {
    }

    @Override
    public <R extends MessageLite> void serve(CallContext call, String method,
            MessageLite request, Reply<R> reply, BiConsumer<CallContext, Reply<R>> service) {
        new TrackedUnary<>(this, call, method, request, reply, service).begin();
    }

    @Override
    public <R extends MessageLite> AdmittedStream<R> open(
            CallContext call, String method, ReplyStream<R> reply, Consumer<KvException> revoked) {
        return new TrackedStream<>(this, call, method, reply).admit(revoked);
    }

    @Override
    public void begin(CallContext call, Runnable serve, Consumer<KvException> refuse) {
        checks.begin(call, serve, refuse);
    }

    @Override
    public void begin(
            CallContext call, MessageLite request, Runnable serve, Consumer<KvException> refuse) {
        checks.begin(call, request, serve, refuse);
    }

    @Override
    public void admit(CallContext call, MessageLite request) {
        checks.admit(call, request);
    }

    @Override
    public Runnable admitStream(CallContext call, String method, Consumer<KvException> revoked) {
        return checks.admitStream(call, method, revoked);
    }
}
