package kv.api.method;

import kv.api.KvException;
import kv.api.service.CallContext;

/// A streaming call that a protocol passes to its [Route]. Used on the call's event loop.
public interface StreamCall extends CallContext {

    /// Ends the call with an error, because the member can no longer serve it. Does nothing if the
    /// call has already ended.
    void revoke(KvException refusal);

    /// Runs `action` once when the call has ended for any reason. The route sets at most one
    /// action, before it calls the service.
    void onEnd(Runnable action);

    /// Called when the service of a bidirectional call has been opened, possibly within
    /// [Route.OfBidirectional#open]. Until then, a protocol should leave the requests in its own
    /// buffers, because their memory counts there.
    default void onAdmitted() {
        // nothing to do for a caller that lets the route buffer its requests
    }
}
