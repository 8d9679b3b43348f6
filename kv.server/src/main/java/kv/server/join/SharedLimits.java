package kv.server.join;

import java.util.List;
import java.util.Optional;
import kv.member.cluster.version.Program;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.store.memory.MemoryPlan;
import kv.store.schema.MemberRow;

/// Checks the memory and the quota of a joining member or a replica. Every member stores all data,
/// so the smallest of each limits the writes of the whole cluster. A failed check throws a
/// [RefusedStart] with the value that the member needs. The voters' own settings always pass, so
/// that a full cluster can still replace a member.
///
/// @param dataBytes this member's memory for data
/// @param quotaBytes this member's quota; negative for none
/// @param replica whether this member runs with `--replica`
record SharedLimits(PeerPorts peers, long dataBytes, long quotaBytes, boolean replica) {

    private static final Log LOG = Log.of(SharedLimits.class);
    /// Memory limits that differ by at most 1/32 count as equal, because machines of the same
    /// nominal size vary slightly.
    private static final int TOLERANCE = 32;
    /// The least memory to advise. Below it, the launcher gives the heap less than half of the
    /// memory.
    private static final long LEAST_ADVISED_MB = 320;
    private static final long MB = 1 << 20;

    /// Checks a member that has no data yet.
    ///
    /// @throws Obstacle if no voter answers
    void checkNew(Roster roster) {
        checkQuota(roster.space());
        List<Program> voters = voters(roster.members());
        if (voters.isEmpty()) {
            throw new Obstacle("no voter answers at its peer URL",
                    "check the network, and the peer certificates of this member");
        }
        checkMemory(rooms(voters), 0);
    }

    /// Checks a new member's memory against the data size that it has measured itself, which is the
    /// only figure if the voters run etcd. Skipped if no voter answers, because the member may be
    /// restarting.
    void checkCaughtUp(List<MemberRow> members, long neededBytes) {
        List<Program> voters = voters(members);
        if (!voters.isEmpty()) {
            checkMemory(rooms(voters), neededBytes);
        }
    }

    /// Checks a replica at each start, because its memory may have changed.
    void checkRestart(List<MemberRow> members) {
        if (replica) {
            checkReplica(rooms(voters(members)));
        }
    }

    /// Warns if this member has less memory than all voters. A smaller voter is allowed, so that a
    /// cluster can move to smaller machines.
    void warnIfSmallest(List<MemberRow> members) {
        limitToBeLowered(rooms(voters(members))).ifPresent(limitBytes -> LOG.warn(
                "this member has less memory than the voters, and lowers the limit for the data of"
                        + " the whole cluster", "from-mib", limitBytes / MB,
                "to-mib", dataBytes / MB, "next-step", "unless that is intended, " + advice(
                        limitBytes)));
    }

    /// Refuses a quota below the cluster's, or too small for the data if the cluster's is unknown.
    /// Unlike memory, a quota costs nothing, so a lower one is treated as a forgotten flag.
    private void checkQuota(Roster.Space space) {
        if (quotaBytes < 0) {
            return;
        }
        boolean known = space.quotaBytes() != 0;
        long neededBytes = known ? space.quotaBytes() : withReserve(space.usedBytes());
        if (neededBytes < 0 || quotaBytes < neededBytes) {
            throw Join.refused("its quota of " + quotaBytes + " bytes would limit all members; "
                    + (known ? "the cluster has " + (neededBytes < 0 ? "none" : neededBytes)
                            : "the data already has " + space.usedBytes()),
                    "give it --quota-backend-bytes=" + neededBytes
                            + (known ? "" : " at least, or better the value of the others"));
        }
    }

    private void checkMemory(List<Program.Room> voters, long ownNeededBytes) {
        if (replica) {
            checkReplica(voters);
        }
        long neededBytes = voters.stream().mapToLong(Program.Room::neededBytes)
                .reduce(ownNeededBytes, Math::max);
        long wantedBytes = withReserve(neededBytes);
        Optional<Long> limitBytes = limitToBeLowered(voters);
        if (dataBytes < wantedBytes && (voters.isEmpty() || limitBytes.isPresent())) {
            throw Join.refused("it has " + dataBytes / MB + " MiB of memory for data, and the"
                    + " stored data already needs " + Math.ceilDiv(neededBytes, MB) + " MiB; the"
                    + " writes of all members stop when that memory is full",
                    advice(Math.min(wantedBytes, limitBytes.orElse(wantedBytes))));
        }
    }

    private void checkReplica(List<Program.Room> voters) {
        limitToBeLowered(voters).ifPresent(limitBytes -> {
            throw RefusedStart.because("a replica needs as much memory as the voters",
                    "it has " + dataBytes / MB + " MiB for data, and would lower the cluster's"
                            + " limit of " + limitBytes / MB + " MiB").advise(advice(limitBytes));
        });
    }

    /// The smallest data memory limit among the voters; empty unless this member has clearly less.
    private Optional<Long> limitToBeLowered(List<Program.Room> voters) {
        return voters.stream().map(Program.Room::limitBytes).min(Long::compare)
                .filter(least -> dataBytes < least - least / TOLERANCE);
    }

    /// Adds a third as headroom, so that `bytes` is three quarters of the result.
    private static long withReserve(long bytes) {
        return bytes + bytes / 3;
    }

    private static String advice(long shareBytes) {
        long heapMb = MemoryPlan.heapForData(shareBytes) / MB;
        return "give it " + Math.max(LEAST_ADVISED_MB, 2 * heapMb) + " MiB of memory (a heap of "
                + heapMb + " MiB); see docs/memory.md";
    }

    /// The programs of the voters that answer.
    private List<Program> voters(List<MemberRow> members) {
        return peers.programs(members.stream().filter(member -> !member.learner()).toList())
                .stream().flatMap(Optional::stream).toList();
    }

    /// The memory capacities that the voters report. Members of etcd report none.
    private static List<Program.Room> rooms(List<Program> voters) {
        return voters.stream().flatMap(voter -> voter.room().stream()).toList();
    }
}
