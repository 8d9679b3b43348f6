package kv.member.upkeep.space;

import java.util.Comparator;
import java.util.stream.Stream;
import kv.member.cluster.version.Program;
import kv.member.cluster.version.Programs;

/// How full a quota or a memory for data is.
///
/// @param name for the log
/// @param rows whether the rows take this room, or only the key index
public record Fill(String name, Program.Room room, boolean rows) {

    /// The share from which a member has no room, because the next writes would use it up.
    static final double FULL = 0.95;

    /// The fullest quota of this member and of those that have reported theirs.
    static Fill ofQuotas(Program.Room own, Programs members) {
        Stream<Fill> others = members.known().entrySet().stream().flatMap(member ->
                member.getValue().quota().stream().map(room -> new Fill(
                        "quota of member " + Long.toHexString(member.getKey()), room, true)));
        return Stream.concat(Stream.of(new Fill("quota of this member", own, true)), others)
                .max(Comparator.comparingDouble(Fill::share)).orElseThrow();
    }

    /// The share that is in use; 0 if there is no limit.
    double share() {
        return share(room);
    }

    static double share(Program.Room room) {
        return room.limitBytes() > 0 ? (double) room.neededBytes() / room.limitBytes() : 0;
    }
}
