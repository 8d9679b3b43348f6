package kv.store.memory;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.memory.Holdings;
import kv.api.spi.memory.MemoryBudget;

/// The memory plan of one member, and how much of each share is used. Thread-safe.
///
/// Components that compete for a share count their bytes in its [#budget]. A component that limits
/// itself, and knows its size anyway, reports the size with [#addUsageMeter].
public final class MemberMemory {

    private record Meter(MemoryShare share, LongSupplier bytes) {
    }

    private final MemoryPlan plan;
    private final SharedHeap.Tenant tenant;
    private final Map<MemoryShare, MemoryBudget> budgets = new EnumMap<>(MemoryShare.class);
    private final List<Meter> meters = new CopyOnWriteArrayList<>();
    private final Holdings watcherHoldings = new Holdings();
    private final Holdings leaseHoldings = new Holdings();
    private volatile long borrowedDataBytes;

    /// Creates the memory of a member that ignores other members in its JVM.
    public MemberMemory(MemoryPlan plan) {
        this(plan, new SharedHeap(plan));
    }

    /// Creates an empty budget for each share of the plan, and joins the heap. The caller must
    /// close [#tenant()].
    public MemberMemory(MemoryPlan plan, SharedHeap heap) {
        this.tenant = heap.join(plan);
        this.plan = plan;
        for (MemoryShare share : MemoryShare.values()) {
            budgets.put(share, new MemoryBudget(plan.bytes(share)));
        }
    }

    /// Creates the memory of a member or tool that has this JVM to itself.
    public static MemberMemory ofProcess() {
        return new MemberMemory(MemoryPlan.ofProcess());
    }

    /// This member's use of the heap that it shares with others.
    public SharedHeap.Tenant tenant() {
        return tenant;
    }

    /// The sizes of the shares.
    public MemoryPlan plan() {
        return plan;
    }

    /// The planned size of a share.
    public long plannedBytes(MemoryShare share) {
        return budget(share).limitBytes();
    }

    /// How much more heap the stored data may take; negative if it has outgrown its share.
    public long freeDataBytes() {
        return Math.min(plannedBytes(MemoryShare.DATA), tenant.roomBytes()) - tenant.measure();
    }

    /// The part of the share for data that must stay free for the present connections and streams.
    public long borrowedDataBytes() {
        return borrowedDataBytes;
    }

    /// Sets [#borrowedDataBytes()].
    public void setBorrowedDataBytes(long bytes) {
        borrowedDataBytes = bytes;
    }

    /// The bytes that each client has of the share for watchers.
    public Holdings watcherHoldings() {
        return watcherHoldings;
    }

    /// The estimated number of leases that each client has got from this member.
    public Holdings leaseHoldings() {
        return leaseHoldings;
    }

    /// The budget of a share, which all consumers of that share use together.
    public MemoryBudget budget(MemoryShare share) {
        return budgets.get(share);
    }

    /// The budgets that protocols use for the requests and responses of clients.
    public ClientMemory clientMemory() {
        return new ClientMemory(budget(MemoryShare.REQUESTS), budget(MemoryShare.UNREAD),
                budget(MemoryShare.RESPONSES));
    }

    /// Registers a meter for memory that belongs to a share but is not counted in its budget.
    ///
    /// @param bytes called on any thread, as long as the member runs; must not block
    public void addUsageMeter(MemoryShare share, LongSupplier bytes) {
        meters.add(new Meter(share, bytes));
    }

    /// How much of a share is used now.
    public long usedBytes(MemoryShare share) {
        return budget(share).usedBytes() + meters.stream().filter(meter -> meter.share() == share)
                .mapToLong(meter -> meter.bytes().getAsLong()).sum();
    }
}
