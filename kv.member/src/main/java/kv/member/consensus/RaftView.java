package kv.member.consensus;

import kv.raft.model.SoftState;

/// Term, leader and role of this member, for other threads. Immutable.
///
/// @param term the member's term
/// @param leader id of the leader, 0 while none is known
/// @param role the member's role
public record RaftView(long term, long leader, SoftState.RoleKind role) {

    /// The view before the first turn of the raft loop.
    public static final RaftView UNKNOWN = new RaftView(0, 0, SoftState.RoleKind.FOLLOWER);

    /// Whether a leader is known.
    public boolean hasLeader() {
        return leader != 0;
    }

    /// Describes the change of leader between an earlier view and this one, as etcd logs it.
    String since(RaftView before) {
        String was = Long.toHexString(before.leader());
        String is = Long.toHexString(leader);
        String change = before.hasLeader() && hasLeader()
                ? "changed leader from " + was + " to " + is
                : hasLeader() ? "elected leader " + is : "lost leader " + was;
        return change + " at term " + term;
    }

    /// The term if this member leads and its last applied entry is of that term, otherwise 0.
    public long leadingTerm(long appliedTerm) {
        return leads() && appliedTerm == term ? term : 0;
    }

    /// Whether this member is the leader.
    public boolean leads() {
        return role == SoftState.RoleKind.LEADER;
    }
}
