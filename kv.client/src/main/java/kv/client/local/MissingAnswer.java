package kv.client.local;

/// A member whose answer to a call is missing, with the reason.
///
/// @param member the member's name, or its id if it has none
/// @param reason for example, that the member runs etcd, or does not respond
public record MissingAnswer(String member, String reason) {

    static final String UNSUPPORTED =
            "it runs etcd or an earlier kvd, or serves no HTTP at its client URL";

    /// Whether the member responds, but does not have the call.
    public boolean isUnsupported() {
        return reason.equals(UNSUPPORTED);
    }

    @Override
    public String toString() {
        return member + ": " + reason;
    }
}
