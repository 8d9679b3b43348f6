package kv.member.call;

import kv.api.service.CallContext;

/// A call whose write the member undoes if the client gives up. That needs the write's result, so
/// the member keeps waiting for it after the client has left, beyond the request timeout.
public interface UndoableCall extends CallContext {
}
