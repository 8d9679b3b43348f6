package kv.member.cluster;

/// Raft's configuration has a member whose URLs are not known, so the member list cannot be
/// reconciled with it.
public final class UnlistedMember extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnlistedMember(long id) {
        super("member " + Long.toHexString(id)
                + " is in Raft's configuration, but not in the member list");
    }
}
