package kv.member.cluster.dns;

/// A DNS name cannot be looked up, or has no records. The message has the same form as Go's.
public final class LookupFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean absent;

    private LookupFailure(String name, String reason, boolean absent) {
        super("lookup " + name + ": " + reason);
        this.absent = absent;
    }

    /// A name server has answered that the name has no such records.
    public static LookupFailure absent(String name) {
        return new LookupFailure(name, "no such host", true);
    }

    /// No name server has answered the question.
    public static LookupFailure unanswered(String name, String reason) {
        return new LookupFailure(name, reason, false);
    }

    /// Whether it is known that there are no records.
    public boolean isAbsent() {
        return absent;
    }
}
