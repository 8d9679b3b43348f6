package kv.member.command;

import com.google.protobuf.MessageLite;
import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.store.auth.AuthState;

/// A call whose gate knows its caller and follows it through the member.
public interface FollowedCall extends CallContext {

    /// Where its time has gone so far.
    StageTimes stages();

    /// The caller, if the gate has identified it among these very users; otherwise null.
    Identity callerAmong(AuthState users);

    /// Notes that a change was made whose response comes later, is encoded, or is sent in parts.
    /// All of these may fail.
    ///
    /// @param response the response without its rows
    default void done(MessageLite response) {
        // only unary calls change something
    }

    /// Notes the keys that the call is about to delete with their lease. Called on kvd-apply.
    default void revoking(LeaseKeys keys) {
        // only unary calls revoke leases
    }
}
