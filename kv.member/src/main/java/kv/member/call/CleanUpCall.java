package kv.member.call;

import kv.api.service.CallContext;

/// A call by which the member undoes a write of a client whose own call has ended.
public interface CleanUpCall extends CallContext {

    /// Whether its write may take effect late. If not, the write is neither proposed again after it
    /// was lost with the leader, nor does it wait for a connection to the leader.
    boolean mayArriveLate();
}
