package kv.api.spi.memory;

import java.util.concurrent.atomic.AtomicLong;

/// Counts the bytes that several users hold against one limit. They count before they allocate.
/// Thread-safe.
public final class MemoryBudget {

    private final long limitBytes;
    private final AtomicLong used = new AtomicLong();

    /// @param limitBytes what all users together may hold
    public MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /// What all users together may hold.
    public long limitBytes() {
        return limitBytes;
    }

    /// What they hold now. Exceeds the limit only through [#take].
    public long usedBytes() {
        return used.get();
    }

    /// Counts bytes if they fit.
    ///
    /// @return false if they do not fit; nothing is counted then
    public boolean tryTake(long bytes) {
        for (long before = used.get(); bytes <= limitBytes - before; before = used.get()) {
            if (used.compareAndSet(before, before + bytes)) {
                return true;
            }
        }
        return false;
    }

    /// Counts bytes even if they do not fit, because they are already allocated or cannot be
    /// refused.
    public void take(long bytes) {
        used.addAndGet(bytes);
    }

    /// Returns bytes that were taken.
    public void release(long bytes) {
        used.addAndGet(-bytes);
    }
}
