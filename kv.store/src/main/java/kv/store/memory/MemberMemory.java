package kv.store.memory;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.memory.MemoryBudget;

/// The plan of one member, and how much of each share is used. Thread-safe.
///
/// Parts that compete for a share count in its [#budget]. A part that limits itself, and knows its
/// size anyway, reports it with [#measure].
public final class MemberMemory {

    private record Meter(Share share, LongSupplier bytes) {
    }

    private final MemoryPlan plan;
    private final Map<Share, MemoryBudget> budgets = new EnumMap<>(Share.class);
    private final List<Meter> meters = new CopyOnWriteArrayList<>();

    /// Creates the memory of a member that uses nothing yet.
    public MemberMemory(MemoryPlan plan) {
        this.plan = plan;
        for (Share share : Share.values()) {
            budgets.put(share, new MemoryBudget(plan.bytes(share)));
        }
    }

    /// Creates the memory of a member or tool that has this JVM to itself.
    public static MemberMemory ofProcess() {
        return new MemberMemory(MemoryPlan.ofProcess());
    }

    /// The sizes of the shares.
    public MemoryPlan plan() {
        return plan;
    }

    /// The planned size of a share.
    public long bytes(Share share) {
        return budget(share).limitBytes();
    }

    /// The one budget of a share.
    public MemoryBudget budget(Share share) {
        return budgets.get(share);
    }

    /// The budgets for protocols.
    public ClientMemory clients() {
        return new ClientMemory(
                budget(Share.REQUESTS), budget(Share.UNREAD), budget(Share.RESPONSES));
    }

    /// Adds memory that is not counted in the budget to the use of a share.
    ///
    /// @param bytes called on any thread, as long as the member runs; must not block
    public void measure(Share share, LongSupplier bytes) {
        meters.add(new Meter(share, bytes));
    }

    /// How much of a share is used now.
    public long usedBytes(Share share) {
        return budget(share).usedBytes() + meters.stream().filter(meter -> meter.share() == share)
                .mapToLong(meter -> meter.bytes().getAsLong()).sum();
    }
}
