package kv.member.consensus.command;

import java.util.concurrent.TimeUnit;

/// The size of the window for large proposals. Confined to kvd-raft.
///
/// A *delay* is one round trip between the members and one sync of the log, both measured apart
/// from the queue of proposals. A proposal needs up to two delays even if nothing is ahead of it.
/// So the window holds what the cluster finishes in three delays, or else [#USUAL_BYTES]. It holds
/// less only if that would take over a fifth of a proposal's time, as on a thin link.
public final class WindowSize {

    /// The size on a fast network and disk.
    public static final long USUAL_BYTES = 1L << 20;
    /// The smallest size.
    public static final long MIN_BYTES = USUAL_BYTES / 4;

    private static final int DELAYS = 3;
    /// With short delays, the processors limit the rate, and a larger window only delays small
    /// proposals.
    private static final long IGNORED_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int TIMEOUT_DIVISOR = 5;
    private static final double MAX_GROWTH = 2;
    /// The window takes this part of the memory, so that it also fits into the queues of the links.
    private static final int MEMORY_DIVISOR = 8;

    private final long maxBytes;
    private long allowedNs;
    private long bytesByDelay = USUAL_BYTES;
    private long bytesByTimeout = Long.MAX_VALUE;

    /// @param memoryBytes the memory for all proposals in flight
    public WindowSize(long memoryBytes) {
        this.maxBytes = Math.max(USUAL_BYTES, memoryBytes / MEMORY_DIVISOR);
    }

    /// Sets the present delay.
    public void setDelay(long delayNs) {
        allowedNs = Math.max(0, DELAYS * delayNs - IGNORED_NS);
    }

    /// Called when a proposal leaves the window.
    ///
    /// @param heldBytes what the window held when the proposal had entered it
    /// @param timeoutNs the time from the proposal's arrival to its deadline
    public void onFinished(long heldBytes, long tookNs, long timeoutNs) {
        double divisorNs = Math.max(1, tookNs);
        bytesByDelay = adapt(bytesByDelay, heldBytes, allowedNs / divisorNs, USUAL_BYTES);
        bytesByTimeout = adapt(bytesByTimeout, heldBytes,
                Math.max(allowedNs, timeoutNs / TIMEOUT_DIVISOR) / divisorNs, MIN_BYTES);
    }

    /// A fast proposal in a nearly empty window says nothing against the present size.
    private long adapt(long bytes, long heldBytes, double factor, long minBytes) {
        long fitting =
                Math.clamp((long) (Math.min(MAX_GROWTH, factor) * heldBytes), minBytes, maxBytes);
        return factor < 1 ? Math.min(bytes, fitting) : Math.max(bytes, fitting);
    }

    /// The present size.
    public long bytes() {
        return Math.min(bytesByDelay, bytesByTimeout);
    }
}
