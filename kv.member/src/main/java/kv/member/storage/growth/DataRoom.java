package kv.member.storage.growth;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.member.cluster.version.Program;
import kv.member.cluster.version.Programs;
import kv.member.log.Log;
import kv.store.memory.MemoryPlan;
import kv.store.memory.Share;
import kv.store.schema.MemberRow;

/// How far the stored data may grow before the heap of a member is full. Any thread; the instance's
/// lock protects the members' limits and the fill level.
///
/// All members store the same data. So this member compares its own heap usage, which follows every
/// write of the cluster, with the smallest limit of any member, and growth between two reports
/// needs no margin. The limit of a silent member stays until it reports again or is removed,
/// because it will have to load the data when it returns.
public final class DataRoom {

    private static final Log LOG = Log.of(DataRoom.class);

    private static final int WARNING_PERCENT = 75;
    /// The usage must fall this many percentage points below a fill level to leave it, so that the
    /// log messages do not flap.
    private static final int RETURN_PERCENT = 5;
    /// The alarm is raised when the data exceeds the limit by more than the limit divided by this
    /// number. A smaller excess is normal, because admission does not see what other members have
    /// in flight.
    private static final int EXCESS_SHARE = 16;
    /// Members pack the same data differently, by less than the limit divided by this number. A
    /// larger difference means that this member is behind.
    private static final int DIFFERENCE_SHARE = 8;
    private static final long MB = 1 << 20;

    private final long selfId;
    private final long ownLimitBytes;
    private final LongSupplier needed;
    private final Map<Long, Limit> limits = new HashMap<>();
    private volatile Limit smallest;
    private Level level = Level.ROOMY;

    private enum Level { ROOMY, NEARLY_FULL, FULL }

    /// The heap limit for the data of one member.
    ///
    /// @param plannedBytes the share for data in that member's memory plan
    /// @param extraBytes how much more heap the data needs on that member than on this one
    private record Limit(String member, long plannedBytes, long extraBytes) {

        long bytes() {
            return plannedBytes - extraBytes;
        }
    }

    /// @param needed returns the heap that this member's data needs now; must be fast
    public DataRoom(long selfId, String name, MemoryPlan plan, LongSupplier needed) {
        this.selfId = selfId;
        this.needed = needed;
        ownLimitBytes = plan.bytes(Share.DATA);
        smallest = new Limit(name, ownLimitBytes, 0);
        limits.put(selfId, smallest);
        logLevel();
    }

    /// The heap that this member's data needs now.
    public long neededBytes() {
        return needed.getAsLong();
    }

    /// The most that [#neededBytes] may be, which is set by the member with the least capacity.
    public long limitBytes() {
        return smallest.bytes();
    }

    /// This member's heap limit for data, and how much of it the data needs now.
    public Program.Room report() {
        return new Program.Room(ownLimitBytes, neededBytes());
    }

    /// Whether the data has clearly outgrown this member's limit. That can happen because etcd and
    /// earlier releases of kvd do not check the heap before they propose.
    public boolean overfull() {
        return neededBytes() > ownLimitBytes + ownLimitBytes / EXCESS_SHARE;
    }

    /// Updates the members' limits from a survey, and logs if the data is nearing the smallest
    /// limit.
    public synchronized void update(Iterable<MemberRow> members, Programs responses) {
        Map<Long, Limit> before = Map.copyOf(limits);
        limits.keySet().removeIf(id -> id != selfId);
        for (MemberRow member : members) {
            Program program = responses.known().get(member.id());
            Limit last = before.get(member.id());
            if (program == null && last != null) {
                limits.put(member.id(), new Limit(last.member, last.plannedBytes, 0));
            } else if (program != null && member.id() != selfId) {
                program.room().ifPresent(room -> limits.put(member.id(), limit(member, room)));
            }
        }
        smallest = limits.values().stream().min(
                Comparator.comparingLong(Limit::bytes).thenComparing(Limit::member)).orElseThrow();
        logLevel();
    }

    private Limit limit(MemberRow member, Program.Room room) {
        long extraBytes = Math.max(0, room.neededBytes() - neededBytes());
        return new Limit(member.name().isEmpty() ? Long.toHexString(member.id()) : member.name(),
                room.limitBytes(), room.neededBytes() >= room.limitBytes()
                        ? extraBytes : Math.min(extraBytes, room.limitBytes() / DIFFERENCE_SHARE));
    }

    /// The error text that every put gets now; empty if the smallest put still fits.
    public Optional<String> fault() {
        long neededBytes = neededBytes() + HeapCost.PUT_BYTES;
        return neededBytes > limitBytes() ? Optional.of(refusal(neededBytes)) : Optional.empty();
    }

    /// The error text for a write that does not fit. It begins with etcd's text for a full
    /// database.
    String refusal(long neededBytes) {
        return ErrorCode.NO_SPACE.text() + ": " + advice(neededBytes);
    }

    private String advice(long neededBytes) {
        Limit limit = smallest;
        long thereBytes = neededBytes + limit.extraBytes;
        long heapMb = MemoryPlan.heapForData(thereBytes / WARNING_PERCENT * 100) / MB;
        return "the stored data needs " + Math.ceilDiv(thereBytes, MB) + " MiB of heap, and member "
                + limit.member + " has " + limit.plannedBytes / MB + " MiB for it. Next: delete"
                + " keys and compact, or restart that member with " + 2 * heapMb
                + " MiB of memory (a heap of " + heapMb + " MiB)";
    }

    private void logLevel() {
        long neededBytes = neededBytes();
        long percent = 100 * (neededBytes + HeapCost.PUT_BYTES) / Math.max(1, limitBytes());
        if (levelAt(percent).compareTo(level) > 0) {
            level = levelAt(percent);
            LOG.warn(level == Level.FULL
                    ? "the memory for data is full; reads, deletions and compactions go on"
                    : "the memory for data is nearly full; writes will be refused when it is full",
                    "used-percent", percent, "advice", advice(neededBytes));
        } else if (levelAt(percent + RETURN_PERCENT).compareTo(level) < 0) {
            level = levelAt(percent);
            LOG.info("the memory for data has room again", "used-percent", percent);
        }
    }

    private static Level levelAt(long percent) {
        return percent >= 100 ? Level.FULL
                : percent >= WARNING_PERCENT ? Level.NEARLY_FULL : Level.ROOMY;
    }
}
