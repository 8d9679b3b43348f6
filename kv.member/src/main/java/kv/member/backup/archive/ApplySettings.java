package kv.member.backup.archive;

/// The settings of a member that affect the result of an entry.
///
/// @param minLeaseTtlSeconds the shortest lease, which follows from the election timeout
/// @param maxLearners the limit for learners that etcd members have proposed
/// @param assumedRules the encoded rules of apply that a joining member has assumed. Only earlier
///     releases write any, because an assumption now ends when the member has caught up
public record ApplySettings(long minLeaseTtlSeconds, int maxLearners, String assumedRules) {
}
