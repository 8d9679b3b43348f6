package kv.server.join;

import java.util.List;
import java.util.OptionalLong;
import kv.member.cluster.version.Program;
import kv.member.config.RefusedStart;
import kv.store.schema.MemberRow;

/// Refuses a replica with less memory than the voters. All members store all data, so the smallest
/// one limits the cluster.
///
/// @param ownBytes this member's memory for data
record ReplicaMemory(PeerPorts peers, long ownBytes) {

    /// Machines of one size differ by less than one part in this many.
    private static final int TOLERANCE = 32;

    /// Voters that do not answer or run etcd report no limit, and are left out.
    ///
    /// @throws RefusedStart if this member would lower the limit
    void check(List<MemberRow> members) {
        OptionalLong least = peers.programs(members.stream().filter(one -> !one.learner()).toList())
                .stream().flatMap(program -> program.flatMap(Program::room).stream())
                .mapToLong(Program.Room::limitBytes).min();
        if (least.isPresent() && ownBytes < least.getAsLong() - least.getAsLong() / TOLERANCE) {
            throw RefusedStart.because("a replica needs as much memory as the voters",
                    "it has " + (ownBytes >> 20) + " MiB for data, and would lower the cluster's"
                            + " limit of " + (least.getAsLong() >> 20) + " MiB")
                    .advise("give it the memory of the smallest voter; see docs/memory.md");
        }
    }
}
