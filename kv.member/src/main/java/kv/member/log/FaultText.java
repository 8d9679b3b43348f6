package kv.member.log;

import kv.api.KvException;
import kv.api.StatusCode;

/// What callers read of a fault that is in the log. Only root gets its text, which may have paths
/// of the member, or keys of others. Stateless.
public final class FaultText {

    /// What other users get in place of the text.
    public static final String HIDDEN = "only root sees the error; it is in the member's log";

    private static final String INTERNAL = "internal error: ";

    private FaultText() {
    }

    /// The refusal that root gets for a fault.
    public static KvException refusal(StatusCode status, Throwable fault) {
        return new KvException(status, INTERNAL + fault.getMessage());
    }

    /// Any refusal as callers without the role root get it.
    public static KvException forUsers(KvException refusal) {
        return refusal.getMessage().startsWith(INTERNAL)
                ? new KvException(refusal.status(), INTERNAL + HIDDEN) : refusal;
    }
}
