package kv.api.report;

import java.util.List;

/// What one member has found out about damaged data: the response to `/kvd/integrity`.
///
/// @param revision the revision of the last compaction whose digests the leader has compared
/// @param different the names of the members whose digest differs
/// @param majority whether a majority agrees on one digest
/// @param contradicted whether a majority has other data than this member
/// @param trusted whether an operator has declared this member's data the right one
/// @param garbageBytes deleted data that the storage engine has not freed yet
/// @param missingBytes the additional free disk space that the engine needs to free that garbage
/// @param keptTombstoneBytes the size of the tombstones at the compact revision, which do not count
///     towards the quota
/// @param keyDifferences the members whose revision or live keys differ from this member's
/// @param etcdAgreement null unless this member compares itself with voters that run etcd
public record IntegrityReport(long revision, List<String> different, boolean majority,
        boolean contradicted, boolean trusted, boolean logDamaged, long garbageBytes,
        long missingBytes, long keptTombstoneBytes, List<KeyDifference> keyDifferences,
        EtcdAgreement etcdAgreement) {

    /// Why a contradicted member refuses calls. Also one of the errors in its status.
    public static final String DATA_WITHHELD = "kvd: this member serves no data, because a majority"
            + " of the members has other data; use another member, and see Members differ in"
            + " docs/recovery.md";

    /// Refuses a partial report, so that its member counts as one whose answer cannot be read.
    /// Members of release 0.7.0 and earlier send no `keyDifferences`.
    public IntegrityReport {
        different = List.copyOf(different);
        keyDifferences = keyDifferences == null ? List.of() : List.copyOf(keyDifferences);
    }
}
