package kv.client.local;

/// A member that cannot tell what it was asked.
///
/// @param member its name, or its id if it has none
/// @param reason such as that it runs etcd, or does not respond
public record Unknown(String member, String reason) {

    @Override
    public String toString() {
        return member + ": " + reason;
    }
}
