package kv.member.upkeep.space;

import java.util.Optional;
import java.util.OptionalLong;
import kv.member.cluster.version.ReportedProgram;

/// How full a member's quota or its heap for data is.
///
/// @param name names the limit in log messages
/// @param countsRows whether the rows count against this limit, or only the key index
/// @param releasedRevision the newest compaction whose freed space `capacity` fully reflects; empty
///     if unknown
/// @param borrowedBytes the part of the limit that connections and streams use
record SpaceUsage(String name, ReportedProgram.Capacity capacity, boolean countsRows,
        OptionalLong releasedRevision, long borrowedBytes) {

    /// The used fraction from which a limit counts as full, because the next writes would use up
    /// the rest.
    static final double FULL_FRACTION = 0.95;

    /// Creates the usage of a limit from which clients borrow nothing.
    SpaceUsage(String name, ReportedProgram.Capacity capacity, boolean countsRows,
            OptionalLong releasedRevision) {
        this(name, capacity, countsRows, releasedRevision, 0);
    }

    /// The usage of another member's quota. Empty if the member reports no usage, as it does while
    /// it compacts or replays its log.
    static Optional<SpaceUsage> ofQuota(long memberId, ReportedProgram report) {
        return report.quota().filter(room -> room.neededBytes() > 0).map(room -> new SpaceUsage(
                "quota of member %x".formatted(memberId), room, true, report.releasedRevision()));
    }

    double fraction() {
        return fractionOf(capacity.neededBytes());
    }

    /// The fraction of the limit that this many bytes take; 0 if there is no limit.
    double fractionOf(long bytes) {
        return capacity.limitBytes() > 0 ? (double) bytes / capacity.limitBytes() : 0;
    }
}
