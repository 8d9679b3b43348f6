package kv.member.upkeep.space;

import java.util.Optional;
import java.util.OptionalLong;
import kv.member.cluster.version.Program;

/// How full a member's quota or its heap for data is.
///
/// @param name names the limit in log messages
/// @param rows whether the rows count against this limit, or only the key index
/// @param releasedRevision the newest compaction whose freed space `capacity` fully reflects; empty
///     if unknown
record Fill(String name, Program.Room room, boolean rows, OptionalLong releasedRevision) {

    /// The used fraction from which a limit counts as full, because the next writes would use up
    /// the rest.
    static final double FULL = 0.95;

    /// The usage of another member's quota. Empty if the member reports no usage, as it does while
    /// it compacts or replays its log.
    static Optional<Fill> ofQuota(long memberId, Program report) {
        return report.quota().filter(room -> room.neededBytes() > 0).map(room -> new Fill(
                "quota of member %x".formatted(memberId), room, true, report.releasedRevision()));
    }

    double share() {
        return shareOf(room.neededBytes());
    }

    /// The fraction of the limit that this many bytes take; 0 if there is no limit.
    double shareOf(long bytes) {
        return room.limitBytes() > 0 ? (double) bytes / room.limitBytes() : 0;
    }
}
