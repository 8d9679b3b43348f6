package kv.store.watch;

import kv.api.spi.memory.Holdings;
import kv.api.spi.memory.MemoryBudget;

/// The memory for the watchers of all streams, and who holds it. Any thread.
public record WatcherMemory(MemoryBudget budget, Holdings holdings) {

    WatcherMemory(long limitBytes) {
        this(new MemoryBudget(limitBytes), new Holdings());
    }

    /// Takes memory for a watcher of this client, or records a refusal.
    boolean tryTake(String holder, long bytes) {
        long freeBytes = budget.limitBytes() - budget.usedBytes();
        // Below the budget's limit while the stored data occupies a part of the budget.
        long limitBytes = holdings.total() + freeBytes;
        if (!holdings.admits(holder, freeBytes - bytes, limitBytes) || !budget.tryTake(bytes)) {
            holdings.refusals().record();
            return false;
        }
        holdings.add(holder, bytes);
        return true;
    }

    void release(String holder, long bytes) {
        holdings.remove(holder, bytes);
        budget.release(bytes);
    }

    /// The reason with which a refused watcher is canceled.
    String refusalText() {
        return "kvd: too many watchers: they and their keys fill this member's "
                + (budget.limitBytes() >> 10) + " KiB for them, of which the last tenth is for"
                + " clients with few watchers; cancel some, watch on another member, or give this"
                + " one more memory or a higher --watcher-memory-percent";
    }
}
