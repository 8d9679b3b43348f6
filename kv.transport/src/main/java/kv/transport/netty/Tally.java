package kv.transport.netty;

import kv.api.spi.memory.MemoryBudget;

/// Counts the bytes that one connection holds against a budget that all connections share. The
/// budget is updated only in whole steps, so that small requests and responses touch no
/// shared state. Confined to the connection's event loop.
public final class Tally {

    private static final int STEP_BYTES = 16 << 10;

    private final MemoryBudget budget;
    private final int stepBytes;
    private long bytes;
    private long countedBytes;

    /// Creates a tally of no bytes, with steps of 16 KiB.
    public Tally(MemoryBudget budget) {
        this(budget, STEP_BYTES);
    }

    /// @param stepBytes each connection may hold up to this much without being counted
    public Tally(MemoryBudget budget, int stepBytes) {
        this.budget = budget;
        this.stepBytes = stepBytes;
    }

    /// The bytes that the connection holds.
    public long bytes() {
        return bytes;
    }

    /// Adds bytes, even beyond the budget's limit; a negative change removes bytes.
    public void add(long change) {
        bytes += change;
        long more = (bytes < stepBytes ? 0 : bytes - bytes % stepBytes) - countedBytes;
        countedBytes += more;
        if (more > 0) {
            budget.take(more);
        } else if (more < 0) {
            budget.release(-more);
        }
    }

    /// Whether the connection holds enough bytes (one step) to be counted in the shared budget.
    public boolean counts() {
        return countedBytes > 0;
    }

    /// Whether the connection may be blocking others: it is counted in the shared budget, and that
    /// budget is scarce.
    public boolean blocks() {
        return counts() && budget.scarce();
    }
}
