package kv.member.command;

import kv.api.service.CallContext;
import kv.api.spi.authentication.Identity;
import kv.store.auth.AuthState;

/// A call whose gate knows its caller and follows it through the member.
public interface FollowedCall extends CallContext {

    /// Where its time has gone so far.
    StageTimes stages();

    /// The caller, if the gate has identified it among these very users; otherwise null.
    Identity callerAmong(AuthState users);
}
