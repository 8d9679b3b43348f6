package kv.member.loop;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Skips the turns of a loop that blocks while the other loops of its thread make progress. So a
/// sole voter applies all that is committed before its next sync, and not just one turn's worth.
public final class YieldingLoop implements Loop {

    /// The longest that the loop waits for the others.
    private static final long MAX_YIELD_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Loop loop;
    private final LongSupplier progress;
    private long seenProgress;
    private boolean yielding;
    private long yieldStartNs;

    /// @param loop has nothing to do at its start, and no deadlines
    /// @param progress changes while the other loops make progress
    public YieldingLoop(Loop loop, LongSupplier progress) {
        this.loop = loop;
        this.progress = progress;
    }

    @Override
    public int doWork(long nowNs) {
        long before = seenProgress;
        seenProgress = progress.getAsLong();
        yieldStartNs = yielding ? yieldStartNs : nowNs;
        yielding = seenProgress != before && nowNs - yieldStartNs < MAX_YIELD_NS;
        return yielding ? 1 : loop.doWork(nowNs);
    }

    @Override
    public void onClose() {
        loop.onClose();
    }
}
