package kv.member.call;

import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.service.CallContext;

/// The spans of one call, for distributed tracing. Any thread.
public interface Trace {

    /// For a call that is not traced.
    Trace NONE = new Trace() { };

    /// Decides which calls are traced.
    @FunctionalInterface
    interface Starter {

        /// Traces no call.
        Starter NONE = (_, _, _) -> Trace.NONE;

        /// @param method such as `etcdserverpb.KV/Put`
        /// @param streamed whether the response is a stream
        Trace start(CallContext call, String method, boolean streamed);
    }

    /// The service gets a request.
    default void request(MessageLite request) {
        // not traced
    }

    /// The service has a response.
    default void response() {
        // not traced
    }

    /// The call has ended. Only the first time has an effect.
    ///
    /// @param refusal null if it has succeeded
    default void end(KvException refusal) {
        // not traced
    }
}
