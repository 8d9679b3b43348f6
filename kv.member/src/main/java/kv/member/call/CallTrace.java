package kv.member.call;

import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.service.CallContext;

/// The spans of one call, for distributed tracing. Any thread.
public interface CallTrace {

    /// For a call that is not traced.
    CallTrace NONE = new CallTrace() { };

    /// Decides which calls are traced.
    @FunctionalInterface
    interface Starter {

        /// Traces no call.
        Starter NONE = (call, method, streamed) -> CallTrace.NONE;

        /// @param method such as `etcdserverpb.KV/Put`
        /// @param streamed whether the response is a stream
        CallTrace start(CallContext call, String method, boolean streamed);
    }

    /// Called when the service receives a request of the call.
    default void onRequest(MessageLite request) {
        // not traced
    }

    /// Called when the service has produced a response.
    default void onResponse() {
        // not traced
    }

    /// Ends the trace of the call. Only the first invocation has an effect.
    ///
    /// @param refusal null if the call has succeeded
    default void end(KvException refusal) {
        // not traced
    }
}
