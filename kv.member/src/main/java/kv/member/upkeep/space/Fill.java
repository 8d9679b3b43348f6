package kv.member.upkeep.space;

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

    double share() {
        return shareOf(room.neededBytes());
    }

    /// The share of the limit that some bytes take; 0 if there is no limit.
    double shareOf(long bytes) {
        return room.limitBytes() > 0 ? (double) bytes / room.limitBytes() : 0;
    }
}
