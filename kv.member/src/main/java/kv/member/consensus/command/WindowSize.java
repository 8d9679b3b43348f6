package kv.member.consensus.command;

import java.util.concurrent.TimeUnit;

/// The size of the window for large proposals. Confined to kvd-raft.
///
/// A *delay* is one round trip between the members and one sync of the log, both measured apart
/// from the queue of proposals. A proposal needs up to two delays even if nothing is ahead of it.
/// So the window holds what the cluster finishes in three delays: it grows while proposals are
/// faster than that, and shrinks when they are slower.
public final class WindowSize {

    /// The size on a fast network and disk.
    public static final long MIN_BYTES = 1L << 20;

    private static final int DELAYS = 3;
    /// With short delays, the processors limit the rate, and a larger window only delays small
    /// proposals.
    private static final long IGNORED_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final double MAX_GROWTH = 2;

    private final long maxBytes;
    private long allowedNs;
    private long bytes = MIN_BYTES;

    /// @param maxBytes the limit of the growth
    public WindowSize(long maxBytes) {
        this.maxBytes = Math.max(MIN_BYTES, maxBytes);
    }

    /// Sets the present delay.
    public void setDelay(long delayNs) {
        allowedNs = Math.max(0, DELAYS * delayNs - IGNORED_NS);
    }

    /// How long a proposal may take without showing a queue; 0 on a fast network and disk.
    public long allowedNs() {
        return allowedNs;
    }

    /// Called when a proposal leaves the window.
    ///
    /// @param heldBytes what the window held when the proposal had entered it
    public void onFinished(long heldBytes, long tookNs) {
        double factor = Math.min(MAX_GROWTH, (double) allowedNs / Math.max(1, tookNs));
        long fittingBytes = Math.clamp((long) (factor * heldBytes), MIN_BYTES, maxBytes);
        // A fast proposal in a nearly empty window says nothing against the present size.
        bytes = factor < 1 ? Math.min(bytes, fittingBytes) : Math.max(bytes, fittingBytes);
    }

    /// The present size.
    public long bytes() {
        return bytes;
    }
}
