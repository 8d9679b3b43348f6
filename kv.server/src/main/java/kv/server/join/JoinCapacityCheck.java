package kv.server.join;

import java.util.List;
import java.util.Optional;
import kv.member.cluster.version.MemberRoom;
import kv.member.cluster.version.ReportedProgram;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.store.memory.MemoryPlan;
import kv.store.schema.MemberRow;

/// Checks the memory and the quota of a joining member. Every member stores all data, so the
/// smallest of each among the voters limits the writes of the whole cluster. A replica limits
/// nobody, and only needs memory for the present data. A failed check throws a [RefusedStart] with
/// the value that the member needs. The voters' own settings always pass, so that a full cluster
/// can still replace a member.
///
/// @param dataBytes this member's memory for data
/// @param quotaBytes this member's quota; negative for none
/// @param replica whether this member runs with `--replica`
/// @param watcherPercent this member's `--watcher-memory-percent`
record JoinCapacityCheck(PeerPortClient peers, long dataBytes, long quotaBytes, boolean replica,
        int watcherPercent) {

    private static final Log LOG = Log.of(JoinCapacityCheck.class);
    private static final long MB = 1 << 20;

    /// Checks a member that has no data yet.
    ///
    /// @throws JoinObstacle if no voter answers
    void checkNew(ClusterRoster roster) {
        checkQuota(roster.diskUsage());
        List<ReportedProgram> voters = voterPrograms(roster.members());
        if (voters.isEmpty()) {
            throw new JoinObstacle("no voter answers at its peer URL",
                    "check the network, and the peer certificates of this member");
        }
        checkMemory(capacities(voters), 0);
    }

    /// Checks a new member's memory against the data size that it has measured itself, which is the
    /// only figure if the voters run etcd. Skipped if no voter answers, because the member may be
    /// restarting.
    void checkCaughtUp(List<MemberRow> members, long neededBytes) {
        List<ReportedProgram> voters = voterPrograms(members);
        if (!voters.isEmpty()) {
            checkMemory(capacities(voters), neededBytes);
        }
    }

    /// Warns if this replica has less memory or a lower quota than all voters that run kvd.
    void warnIfSmallReplica(List<MemberRow> members) {
        List<ReportedProgram> voters = voterPrograms(members);
        limitToBeLowered(capacities(voters)).ifPresent(limitBytes -> LOG.warn(
                "this replica has less memory than the voters, and stops if the data outgrows it",
                "next-step", "unless that is intended, " + memoryAdvice(limitBytes)));
        voters.stream().flatMap(voter -> voter.quota().stream())
                .map(ReportedProgram.Capacity::limitBytes).min(Long::compareUnsigned)
                .filter(least -> quotaBytes > 0 && Long.compareUnsigned(quotaBytes, least) < 0)
                .ifPresent(least -> LOG.warn("this replica has a lower quota than the voters; with"
                        + " the compaction mode space, all members then keep less history",
                        "next-step", "give it --quota-backend-bytes=" + least));
    }

    /// Warns if this member has less memory than all voters. A smaller voter is allowed, so that a
    /// cluster can move to smaller machines.
    void warnIfSmallest(List<MemberRow> members) {
        limitToBeLowered(capacities(voterPrograms(members))).ifPresent(limitBytes -> LOG.warn(
                "this member has less memory than the voters, and lowers the limit for the data of"
                        + " the whole cluster", "from-mib", limitBytes / MB,
                "to-mib", dataBytes / MB,
                "next-step", "unless that is intended, " + memoryAdvice(limitBytes)));
    }

    /// Refuses a quota below the cluster's, or too small for the data if the cluster's is unknown.
    /// Unlike memory, a quota costs nothing, so a lower one is treated as a forgotten flag.
    private void checkQuota(ClusterRoster.DiskUsage space) {
        if (quotaBytes < 0 || replica) {
            return;
        }
        boolean known = space.quotaBytes() != 0;
        long neededBytes = known ? space.quotaBytes() : withHeadroom(space.usedBytes());
        if (neededBytes < 0 || quotaBytes < neededBytes) {
            throw JoinCoordinator.refusal("its quota of " + quotaBytes
                    + " bytes would limit all members; "
                    + (known ? "the cluster has " + (neededBytes < 0 ? "none" : neededBytes)
                            : "the data already has " + space.usedBytes()),
                    "give it --quota-backend-bytes=" + neededBytes
                            + (known ? "" : " at least, or better the value of the others"));
        }
    }

    private void checkMemory(List<ReportedProgram.Capacity> voters, long ownNeededBytes) {
        long neededBytes = voters.stream().mapToLong(ReportedProgram.Capacity::neededBytes)
                .reduce(ownNeededBytes, Math::max);
        long wantedBytes = withHeadroom(neededBytes);
        Optional<Long> limitBytes = limitToBeLowered(voters);
        if (dataBytes < wantedBytes && (voters.isEmpty() || limitBytes.isPresent())) {
            throw JoinCoordinator.refusal("it has " + dataBytes / MB
                    + " MiB of memory for data, and the"
                    + " stored data already needs " + Math.ceilDiv(neededBytes, MB) + " MiB; "
                    + (replica ? "a replica stops" : "the writes of all members stop")
                    + " when that memory is full",
                    memoryAdvice(Math.min(wantedBytes, limitBytes.orElse(wantedBytes))));
        }
    }

    /// The smallest data memory limit among the voters; empty unless this member has clearly less.
    private Optional<Long> limitToBeLowered(List<ReportedProgram.Capacity> voters) {
        return voters.stream().map(ReportedProgram.Capacity::limitBytes).min(Long::compare)
                .filter(least -> MemberRoom.isClearlySmaller(dataBytes, least));
    }

    /// Adds a third as headroom, so that `bytes` is three quarters of the result.
    private static long withHeadroom(long bytes) {
        return bytes + bytes / 3;
    }

    private String memoryAdvice(long shareBytes) {
        long heapMb = MemoryPlan.heapBytesForData(shareBytes, watcherPercent) / MB;
        return "give it " + MemoryPlan.memoryMbForHeap(heapMb) + " MiB of memory (a heap of "
                + heapMb + " MiB); see docs/memory.md";
    }

    /// The programs of the voters that answer.
    private List<ReportedProgram> voterPrograms(List<MemberRow> members) {
        return peers.programs(members.stream().filter(member -> !member.learner()).toList())
                .stream().flatMap(Optional::stream).toList();
    }

    /// The memory capacities that the voters report. Members of etcd report none.
    private static List<ReportedProgram.Capacity> capacities(List<ReportedProgram> voters) {
        return voters.stream().flatMap(voter -> voter.dataMemory().stream()).toList();
    }
}
