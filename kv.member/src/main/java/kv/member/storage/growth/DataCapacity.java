package kv.member.storage.growth;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.member.cluster.version.ReportedProgram;
import kv.member.cluster.version.ReportedPrograms;
import kv.member.config.RefusedStart;
import kv.member.log.Log;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.memory.SharedHeap;
import kv.store.schema.MemberRow;

/// How far the stored data may grow before the heap of a voter is full. Any thread; the instance's
/// lock protects the members' limits and the fill level.
///
/// All members store the same data. So this member compares its own heap usage, which follows every
/// write of the cluster, with the smallest limit of any voter, and growth between two reports
/// needs no margin. The limit of a silent member stays until it reports again or is removed,
/// because it will have to load the data when it returns.
///
/// The limit of a learner refuses no write. The learner stops instead, see [#learnerStop()].
public final class DataCapacity {

    private static final Log LOG = Log.of(DataCapacity.class);

    private static final int WARNING_PERCENT = 75;
    /// The usage must fall this many percentage points below a fill level to leave it, so that the
    /// log messages do not flap.
    private static final int HYSTERESIS_PERCENT = 5;
    /// The alarm is raised when the data exceeds the limit by more than the limit divided by this
    /// number. A smaller excess is normal, because admission does not see what other members have
    /// in flight.
    private static final int MAX_EXCESS_DIVISOR = 16;
    /// Members pack the same data differently, by less than the limit divided by this number. A
    /// larger difference means that this member is behind.
    private static final int MAX_DIFFERENCE_DIVISOR = 8;
    private static final long MB = 1 << 20;

    /// The limit at a learner whose voters report none, as etcd does.
    private static final Limit NO_LIMIT = new Limit("", Long.MAX_VALUE, 0);

    private final long selfId;
    private final long localLimitBytes;
    private final int watcherPercent;
    private final LongSupplier neededBytesSource;
    private final MemberMemory memory;
    private final SharedHeap.Tenant tenant;
    private final Map<Long, Limit> limits = new HashMap<>();
    private volatile Limit smallestLimit;
    private volatile Map<Long, Long> learnerLimits = Map.of();
    /// The size of the data from which another voter closes connections.
    private volatile long unborrowedBytesOfOthers = Long.MAX_VALUE;
    private FillLevel fillLevel = FillLevel.ROOMY;

    private enum FillLevel { ROOMY, NEARLY_FULL, FULL }

    /// The heap limit for the data of one member.
    ///
    /// @param plannedBytes the share for data in that member's memory plan
    /// @param extraBytes how much more heap the data needs on that member than on this one
    private record Limit(String member, long plannedBytes, long extraBytes) {

        long bytes() {
            return plannedBytes - extraBytes;
        }
    }

    /// @param neededBytesSource returns the heap that this member's data needs now; must be fast
    public DataCapacity(
            long selfId, String name, MemberMemory memory, LongSupplier neededBytesSource) {
        this.selfId = selfId;
        this.neededBytesSource = neededBytesSource;
        this.memory = memory;
        tenant = memory.tenant();
        tenant.measureDataBy(neededBytesSource);
        localLimitBytes = memory.plan().bytes(MemoryShare.DATA);
        watcherPercent = memory.plan().watcherPercent();
        smallestLimit = new Limit(name, localLimitBytes, 0);
        limits.put(selfId, smallestLimit);
    }

    /// The heap that this member's data needs now.
    public long neededBytes() {
        return neededBytesSource.getAsLong();
    }

    /// The most that [#neededBytes] may be, which is set by the voter with the least capacity, or
    /// by what the other members in this JVM leave.
    public long limitBytes() {
        return Math.min(smallestLimit.bytes(), tenant.roomBytes());
    }

    /// The limit that this member warns of: [#limitBytes], or its own limit if it is a learner.
    public long monitoredLimitBytes() {
        return isLearner() ? localLimitBytes : limitBytes();
    }

    /// The most that [#neededBytes] may be for each learner, by member id.
    public Map<Long, Long> learnerLimits() {
        return learnerLimits;
    }

    private boolean isLearner() {
        return learnerLimits.containsKey(selfId);
    }

    /// This member's heap limit for data, and how much of it the data needs now.
    public ReportedProgram.Capacity localCapacity() {
        return new ReportedProgram.Capacity(
                localLimitBytes, neededBytes(), memory.borrowedDataBytes());
    }

    /// The cluster's limit for data, what the data needs, and what connections have borrowed.
    public ReportedProgram.Capacity clusterCapacity() {
        return new ReportedProgram.Capacity(limitBytes(), neededBytes(), borrowedBytes());
    }

    /// The part of [#limitBytes] into which the data can grow only if a voter closes connections.
    public long borrowedBytes() {
        long ownLimitBytes = Math.min(localLimitBytes, tenant.roomBytes());
        long unborrowedBytes = isLearner() ? unborrowedBytesOfOthers
                : Math.min(ownLimitBytes - memory.borrowedDataBytes(), unborrowedBytesOfOthers);
        return Math.max(0, limitBytes() - Math.max(0, unborrowedBytes));
    }

    /// Whether the data has clearly outgrown this member's limit. That can happen because etcd and
    /// earlier releases of kvd do not check the heap before they propose.
    public boolean isOverfull() {
        return neededBytes() > localLimitBytes + localLimitBytes / MAX_EXCESS_DIVISOR;
    }

    /// The reason with which a learner stops when it [#isOverfull()].
    public RefusedStart learnerStop() {
        return RefusedStart.because("this learner has too little memory; its data is intact",
                "the stored data needs " + Math.ceilDiv(neededBytes(), MB) + " MiB of heap, and"
                        + " this learner has " + localLimitBytes / MB + " MiB for it")
                .advise(learnerAdvice());
    }

    private String learnerAdvice() {
        return "raise --memory-limit or the memory of its machine, and start this learner with "
                + advisedMemory(neededBytes());
    }

    /// Updates the members' limits from a survey, and logs if the data is nearing the smallest
    /// limit.
    public synchronized void update(Iterable<MemberRow> members, ReportedPrograms responses) {
        Map<Long, Limit> before = Map.copyOf(limits);
        limits.keySet().removeIf(id -> id != selfId);
        Map<Long, Long> learners = new HashMap<>();
        for (MemberRow member : members) {
            ReportedProgram program = responses.byMemberId().get(member.id());
            Limit last = before.get(member.id());
            if (program == null && last != null) {
                limits.put(member.id(), new Limit(last.member, last.plannedBytes, 0));
            } else if (program != null && member.id() != selfId) {
                program.dataMemory()
                        .ifPresent(room -> limits.put(member.id(), limit(member, room)));
            }
            if (member.learner() && limits.containsKey(member.id())) {
                learners.put(member.id(), limits.get(member.id()).bytes());
            }
        }
        learnerLimits = Map.copyOf(learners);
        smallestLimit = limits.keySet().stream().filter(id -> !learners.containsKey(id))
                .map(limits::get)
                .min(Comparator.comparingLong(Limit::bytes).thenComparing(Limit::member))
                .orElse(NO_LIMIT);
        unborrowedBytesOfOthers = responses.byMemberId().entrySet().stream()
                .filter(response -> !learners.containsKey(response.getKey()))
                .flatMap(response -> response.getValue().dataMemory().stream())
                .mapToLong(room -> room.limitBytes() - room.borrowedBytes())
                .min().orElse(Long.MAX_VALUE);
        logFillLevelChange();
    }

    private Limit limit(MemberRow member, ReportedProgram.Capacity room) {
        long extraBytes = Math.max(0, room.neededBytes() - neededBytes());
        return new Limit(member.name().isEmpty() ? Long.toHexString(member.id()) : member.name(),
                room.limitBytes(),
                room.neededBytes() >= room.limitBytes() ? extraBytes
                        : Math.min(extraBytes, room.limitBytes() / MAX_DIFFERENCE_DIVISOR));
    }

    /// The error text that every put gets now; empty if the smallest put still fits.
    public Optional<String> putRefusal() {
        long neededBytes = neededBytes() + HeapCost.MIN_PUT_BYTES;
        return neededBytes > limitBytes() ? Optional.of(refusal(neededBytes)) : Optional.empty();
    }

    /// The error text for a write that does not fit. It begins with etcd's text for a full
    /// database.
    String refusal(long neededBytes) {
        return ErrorCode.NO_SPACE.text() + ": " + advice(neededBytes);
    }

    private String advice(long neededBytes) {
        Limit limit = smallestLimit;
        long roomBytes = tenant.roomBytes();
        if (roomBytes < limit.bytes()) {
            return "the stored data needs " + Math.ceilDiv(neededBytes, MB) + " MiB of heap, and"
                    + " the other members in this JVM leave " + roomBytes / MB + " MiB for it."
                    + " Next: delete keys and compact, or give the JVM a larger heap";
        }
        long thereBytes = neededBytes + limit.extraBytes;
        return "the stored data needs " + Math.ceilDiv(thereBytes, MB) + " MiB of heap, and member "
                + limit.member + " has " + limit.plannedBytes / MB + " MiB for it. Next: delete"
                + " keys and compact, or restart that member with " + advisedMemory(thereBytes);
    }

    private String advisedMemory(long neededBytes) {
        long heapMb = MemoryPlan.heapBytesForData(
                neededBytes / WARNING_PERCENT * 100, watcherPercent) / MB;
        return MemoryPlan.memoryMbForHeap(heapMb) + " MiB of memory (a heap of " + heapMb + " MiB)"
                + (watcherPercent > MemoryPlan.DEFAULT_WATCHER_PERCENT
                        ? " or a lower --watcher-memory-percent" : "");
    }

    private void logFillLevelChange() {
        long neededBytes = neededBytes();
        long percent =
                100 * (neededBytes + HeapCost.MIN_PUT_BYTES) / Math.max(1, monitoredLimitBytes());
        if (fillLevelAt(percent).compareTo(fillLevel) > 0) {
            fillLevel = fillLevelAt(percent);
            LOG.warn(warning(), "used-percent", percent,
                    "advice", isLearner() ? learnerAdvice() : advice(neededBytes));
        } else if (fillLevelAt(percent + HYSTERESIS_PERCENT).compareTo(fillLevel) < 0) {
            fillLevel = fillLevelAt(percent);
            LOG.info("the memory for data has room again", "used-percent", percent);
        }
    }

    private String warning() {
        if (isLearner()) {
            return "the memory for data is nearly full; this learner will stop when it is full";
        }
        return fillLevel == FillLevel.FULL
                ? "the memory for data is full; reads, deletions and compactions go on"
                : "the memory for data is nearly full; writes will be refused when it is full";
    }

    private static FillLevel fillLevelAt(long percent) {
        return percent >= 100 ? FillLevel.FULL
                : percent >= WARNING_PERCENT ? FillLevel.NEARLY_FULL : FillLevel.ROOMY;
    }
}
