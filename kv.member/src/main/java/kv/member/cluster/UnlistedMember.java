package kv.member.cluster;

/// Thrown if Raft's configuration has a member whose URLs are not known, so that the member list
/// cannot be reconciled with the configuration.
public final class UnlistedMember extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnlistedMember(long id) {
        super("member " + Long.toHexString(id)
                + " is in Raft's configuration, but not in the member list");
    }
}
