package kv.net.dns;

import java.net.UnknownHostException;

/// A name cannot be looked up, or has no records. The message has the same form as Go's.
public final class LookupFailure extends UnknownHostException {

    private static final long serialVersionUID = 1L;

    private final boolean absent;

    private LookupFailure(String question, String reason, boolean absent) {
        super("lookup " + question + ": " + reason);
        this.absent = absent;
    }

    /// Every source has answered that the name has no such records.
    public static LookupFailure absent(String name) {
        return new LookupFailure(name, "no such host", true);
    }

    /// A source has not answered, so the name may have records.
    public static LookupFailure unanswered(String name, String reason) {
        return new LookupFailure(name, reason, false);
    }

    /// Whether it is known that there are no records.
    public boolean isAbsent() {
        return absent;
    }
}
