package kv.member.backup.role;

import java.util.OptionalLong;

/// The reason why this member writes the backup. Confined to the writer's loop.
public sealed interface WriterRole permits LeaderRole, FollowerRole {

    /// Whether the member may select and maintain a history now.
    boolean isActive();

    /// Whether the backup has passed to another member, or to another role.
    boolean hasEnded();

    /// A recent time up to which the applied state has all of the cluster's writes. Empty if the
    /// member knows no such time, and so must record no moment.
    ///
    /// @param appliedTerm the term of the last applied entry
    OptionalLong completeUntilMs(long appliedTerm, long nowMs);
}
