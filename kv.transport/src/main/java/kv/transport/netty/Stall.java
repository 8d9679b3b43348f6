package kv.transport.netty;

/// Detects a stalled client: one that neither sends nor reads while it holds memory that other
/// clients wait for. If nobody waits, a client may pause for any time. Confined to one event loop.
public final class Stall {

    /// For how many seconds a client may stall.
    public static final int LIMIT_S = 10;

    /// The fewest bytes that count as progress, so that a trickle of bytes cannot hold the memory
    /// either.
    private static final int MIN_PROGRESS_BYTES = 16 << 10;

    private long movedBytes;
    private int stalledSeconds;

    /// Creates a detector for a client that has not stalled yet.
    public Stall() {
        // the counts begin at zero
    }

    /// Called when the client has sent or read bytes.
    public void moved(long bytes) {
        movedBytes += bytes;
    }

    /// Checks for a stall. Called once a second.
    ///
    /// @param blocking whether the client holds memory, and that memory is scarce
    /// @return true if the client has stalled for too long and must lose its memory
    public boolean tick(boolean blocking) {
        if (!blocking || movedBytes >= MIN_PROGRESS_BYTES) {
            movedBytes = 0;
            stalledSeconds = 0;
            return false;
        }
        return ++stalledSeconds >= LIMIT_S;
    }
}
