package kv.api.report;

import java.util.List;

/// What one member has found out about damaged data: the response to `/kvd/integrity`.
///
/// @param revision the compaction whose digests the leader has compared last
/// @param different the names of the members whose digest differs
/// @param majority whether a majority agrees on one digest
/// @param contradicted whether a majority has other data than this member
/// @param trusted whether an operator has declared this member's data the right one
/// @param garbageBytes deleted data that the storage engine has not freed yet
/// @param missingBytes the free disk space that the engine lacks for freeing it
/// @param keptTombstoneBytes the tombstones at the compact revision, which the quota leaves out
public record IntegrityReport(long revision, List<String> different, boolean majority,
        boolean contradicted, boolean trusted, boolean logDamaged, long garbageBytes,
        long missingBytes, long keptTombstoneBytes) {
}
