package kv.member.call;

import kv.api.service.CallContext;

/// A call by which the member undoes a write of a client whose own call has ended. No client waits
/// for it, so a write of it that is lost with the leader is not proposed again.
public interface CleanUpCall extends CallContext {
}
