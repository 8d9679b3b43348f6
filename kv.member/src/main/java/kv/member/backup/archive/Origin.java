package kv.member.backup.archive;

/// The member that has written a piece, and its settings.
///
/// @param release the version of kvd
/// @param retentionMs how long it keeps moments; no other writer removes its history sooner
public record Origin(
        long clusterId, long memberId, String release, long retentionMs, ApplyInputs inputs) {
}
