package kv.member.consensus.command;

import java.util.concurrent.atomic.AtomicLong;

/// Limits the bytes of proposals in flight: each proposal reserves its size until it is applied or
/// has timed out. Any thread.
///
/// Large requests have already waited for memory in their protocol, and less of them fit there than
/// here. So this limit only refuses thousands of small ones, or those whose clients have left.
///
/// One eighth of the limit is reserved for proposals of the member itself, such as lease
/// revocations and compactions, because they reduce the load that clients cause.
///
/// [Proposer] applies a second limit, on the number of entries that are committed and not yet
/// applied.
public final class ProposalBudget {

    private static final int RESERVED_SHARE = 8;
    private static final int WINDOW_SHARE = 8;

    private final long clientBytes;
    private final long allBytes;
    private final AtomicLong inFlight = new AtomicLong();

    /// @param limitBytes bytes of proposals in flight, including the reserved eighth
    public ProposalBudget(long limitBytes) {
        this.allBytes = limitBytes;
        this.clientBytes = limitBytes - limitBytes / RESERVED_SHARE;
    }

    /// Reserves bytes for a client's proposal.
    ///
    /// @return false if the limit is reached; the client then gets `too many requests`
    public boolean admit(long bytes) {
        return take(bytes, clientBytes);
    }

    /// Reserves bytes for one of a client's [ReliefCommands], which may take half of the reserve.
    ///
    /// @return false if the limit is reached
    boolean admitRelief(long bytes) {
        return take(bytes, clientBytes + (allBytes - clientBytes) / 2);
    }

    /// Reserves bytes for a proposal of the member itself.
    ///
    /// @return false if the limit is reached
    public boolean admitInternal(long bytes) {
        return take(bytes, allBytes);
    }

    /// Creates the size of the window for large proposals. It takes at most an eighth of the limit,
    /// so that it also fits into the queues of the links.
    public WindowSize newWindowSize() {
        return new WindowSize(allBytes / WINDOW_SHARE);
    }

    /// The bytes of all proposals in flight.
    public long usedBytes() {
        return inFlight.get();
    }

    /// Releases reserved bytes.
    public void release(long bytes) {
        inFlight.addAndGet(-bytes);
    }

    /// Reserves bytes below a limit. If nothing else is in flight, a proposal of any size is
    /// accepted, because otherwise a large one could never succeed.
    private boolean take(long bytes, long limit) {
        for (long before = inFlight.get(); before == 0 || before + bytes <= limit;
                before = inFlight.get()) {
            if (inFlight.compareAndSet(before, before + bytes)) {
                return true;
            }
        }
        return false;
    }
}
