package kv.transport.netty;

import kv.api.spi.memory.MemoryBudget;

/// Counts the bytes that one connection holds in a budget of all connections. It counts whole
/// steps only, so that small requests and responses touch no shared state. Confined to the
/// connection's event loop.
public final class Tally {

    private static final int STEP_BYTES = 16 << 10;

    private final MemoryBudget budget;
    private long bytes;
    private long countedBytes;

    /// Creates a tally of no bytes.
    public Tally(MemoryBudget budget) {
        this.budget = budget;
    }

    /// What the connection holds.
    public long bytes() {
        return bytes;
    }

    /// Adds bytes, whether they fit or not; removes them if negative.
    public void add(long change) {
        bytes += change;
        long more = bytes - bytes % STEP_BYTES - countedBytes;
        countedBytes += more;
        if (more > 0) {
            budget.take(more);
        } else if (more < 0) {
            budget.release(-more);
        }
    }

    /// Whether the connection holds at least one step.
    public boolean counts() {
        return countedBytes > 0;
    }

    /// Whether the connection holds at least one step, and the memory is scarce.
    public boolean blocks() {
        return counts() && budget.scarce();
    }
}
