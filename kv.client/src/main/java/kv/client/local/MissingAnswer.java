package kv.client.local;

/// A member whose answer to a call is missing, with the reason.
///
/// @param member the member's name, or its id if it has none
/// @param reason for example, that the member runs etcd, or does not respond
public record MissingAnswer(String member, String reason) {

    @Override
    public String toString() {
        return member + ": " + reason;
    }
}
