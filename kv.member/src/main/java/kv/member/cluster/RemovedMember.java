package kv.member.cluster;

/// Thrown when this member was removed from its cluster. It stops, and its data directory can no
/// longer be used.
public final class RemovedMember extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public RemovedMember() {
        super("the member has been permanently removed from the cluster", null, false, false);
    }
}
