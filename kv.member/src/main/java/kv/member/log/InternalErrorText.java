package kv.member.log;

import kv.api.KvException;
import kv.api.StatusCode;

/// The text that clients get for an internal error, which is also logged. Only root gets the
/// details, which may contain paths of the member, or keys of other users. Stateless.
public final class InternalErrorText {

    /// The text that users other than root get in place of an internal error's details.
    public static final String HIDDEN_TEXT = "only root sees the error; it is in the member's log";

    private static final String PREFIX = "internal error: ";

    private InternalErrorText() {
    }

    /// Creates the error that root gets for an internal fault, with its details.
    public static KvException refusal(StatusCode status, Throwable fault) {
        return new KvException(status, PREFIX + fault.getMessage());
    }

    /// Returns an error as users without the role root get it: an internal error loses its details.
    public static KvException forNonRootUsers(KvException refusal) {
        return refusal.getMessage().startsWith(PREFIX)
                ? new KvException(refusal.status(), PREFIX + HIDDEN_TEXT) : refusal;
    }
}
