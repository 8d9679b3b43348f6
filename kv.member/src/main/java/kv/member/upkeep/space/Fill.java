package kv.member.upkeep.space;

import java.util.Optional;
import java.util.OptionalLong;
import kv.member.cluster.version.Program;

/// How full a quota or a memory for data is.
///
/// @param name for the log
/// @param rows whether the rows take this room, or only the key index
/// @param releasedRevision the newest compaction whose whole effect `room` shows; empty if unknown
record Fill(String name, Program.Room room, boolean rows, OptionalLong releasedRevision) {

    /// The share from which a member has no room, because the next writes would use it up.
    static final double FULL = 0.95;

    /// Empty if the member reports no usage, as it does while it compacts or replays its log.
    static Optional<Fill> ofQuota(long memberId, Program report) {
        return report.quota().filter(room -> room.neededBytes() > 0).map(room -> new Fill(
                "quota of member %x".formatted(memberId), room, true, report.releasedRevision()));
    }

    double share() {
        return shareOf(room.neededBytes());
    }

    /// The share of the limit that some bytes take; 0 if there is no limit.
    double shareOf(long bytes) {
        return room.limitBytes() > 0 ? (double) bytes / room.limitBytes() : 0;
    }
}
