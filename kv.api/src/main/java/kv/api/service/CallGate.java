package kv.api.service;

import com.google.protobuf.MessageLite;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kv.api.KvException;

/// Checks each call before its service is called. kvd's own protocols use it through
/// `kv.api.method.Route`, and the services that a plugin gets are behind it. Any thread.
public interface CallGate {

    /// Accepts every call.
    CallGate OPEN = new CallGate() {
        @Override
        public void admit(CallContext call, MessageLite request) {
            // accepts every call
        }

        @Override
        public Runnable admitStream(
                CallContext call, String method, Consumer<KvException> revoked) {
            return () -> { };
        }
    };

    /// Returns a request as the rest of this gate and the service are to get it. Every request of
    /// a call passes here first. A member drops the fields that it does not know.
    ///
    /// @throws KvException if the request is malformed
    default <Q extends MessageLite> Q clean(Q request) {
        return request;
    }

    /// Takes a unary call through [#begin] and [#admit] to its service. A gate that measures calls
    /// overrides this, and gives the service its own context and reply.
    ///
    /// @param method full name, such as `etcdserverpb.KV/Put`
    default <R extends MessageLite> void serve(CallContext call, String method,
            MessageLite request, Reply<R> reply, BiConsumer<CallContext, Reply<R>> service) {
        begin(call, request, () -> {
            admit(call, request);
            service.accept(call, reply);
        }, reply::fail);
    }

    /// Checks a streaming call with [#admitStream], after [#begin]. A gate that measures calls
    /// overrides this.
    default <R extends MessageLite> AdmittedStream<R> open(
            CallContext call, String method, ReplyStream<R> reply, Consumer<KvException> revoked) {
        return new AdmittedStream<>(call, reply, lite -> { }, admitStream(call, method, revoked));
    }

    /// The first check of every call. Runs `serve` at once, or later on the call's event loop if
    /// this member must first apply entries that the caller relies on, such as its login, or must
    /// have its token checked by a plugin.
    ///
    /// @param serve runs the rest of this gate, then the service. If it runs immediately, its
    ///         exceptions go to the protocol
    /// @param refuse ends a delayed call with an error
    default void begin(CallContext call, Runnable serve, Consumer<KvException> refuse) {
        serve.run();
    }

    /// The first check of a call with one request. It names the request, so that the gate can limit
    /// the memory of the calls that it delays.
    default void begin(
            CallContext call, MessageLite request, Runnable serve, Consumer<KvException> refuse) {
        begin(call, serve, refuse);
    }

    /// Checks a unary call.
    ///
    /// @throws KvException if the member does not accept it
    void admit(CallContext call, MessageLite request);

    /// Checks a call like [#admit], for a plugin that goes on sending changes to its caller.
    ///
    /// @return whether the caller still has the rights for the request; to be asked after a change
    ///         was read and before it is sent, by one thread at a time. At a member it is false
    ///         after a new password or `auth enable`, but not because a token has expired
    /// @throws KvException if the member does not accept the call
    default BooleanSupplier admitLasting(CallContext call, MessageLite request) {
        admit(call, request);
        return () -> {
            try {
                admit(call, request);
                return true;
            } catch (KvException withdrawn) {
                return false;
            }
        };
    }

    /// Checks a streaming call.
    ///
    /// @param method full name, such as `etcdserverpb.Watch/Watch`
    /// @param revoked called once, on the call's event loop, when the member can no longer serve
    ///         the call
    /// @return an action that the caller must run when the call has ended
    /// @throws KvException if the member does not accept it
    Runnable admitStream(CallContext call, String method, Consumer<KvException> revoked);
}
