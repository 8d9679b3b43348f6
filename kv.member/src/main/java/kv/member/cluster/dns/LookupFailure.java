package kv.member.cluster.dns;

/// A DNS name cannot be looked up, or has no records. The message has the same form as Go's.
public final class LookupFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    LookupFailure(String name, String reason) {
        super("lookup " + name + ": " + reason);
    }
}
