package kv.member.call;

import com.google.protobuf.MessageLite;

/// Decides whether the calls of clients are served, after their rights were checked. It
/// sees neither the member's own calls nor those that a lock or an election makes. Called on the
/// call's event loop, unless a method says otherwise.
public interface Admission {

    /// Serves every call at once.
    Admission OPEN = new Admission() { };

    /// Checks a unary call, or the opening of a stream.
    ///
    /// @throws kv.api.KvException to refuse it
    default void admit(TrackedCall call) {
        // accepts every call
    }

    /// Sees each request of an admitted stream.
    default void received(TrackedCall call, MessageLite request) {
        // not needed without limits
    }

    /// Sees the size of each response. Any thread.
    default void sent(TrackedCall call, long bytes) {
        // not needed without limits
    }
}
