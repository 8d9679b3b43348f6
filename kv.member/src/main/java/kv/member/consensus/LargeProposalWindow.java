package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.WindowSize;
import kv.member.consensus.command.WriteAdmission;
import kv.member.loop.FairQueue;
import kv.member.loop.SustainedDuration;

/// Throttles the large commands of clients, and queues them fairly by their size. A command is also
/// large if it visits many keys. Confined to kvd-raft. Large commands wait
///
/// - while the [window][WindowSize] of started but unapplied large commands is full;
/// - while the storage engine is behind, so that the rest of its batches is left for small
///   commands. Small commands alone can keep the engine behind, so a window still starts twice a
///   second.
///
/// A started command occupies the window until it is applied or taken for lost. One that is only
/// slow still takes the links and disks, even if it has timed out.
final class LargeProposalWindow {

    private static final int MAX_SMALL_BYTES = 4 << 10;
    /// With this size for each visited key, a window takes some tens of milliseconds to apply.
    private static final int BYTES_PER_VISITED_KEY = 16;
    /// The longest that proposals wait for the storage engine.
    private static final long MAX_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long ENGINE_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final BooleanSupplier engineBehind;
    private final LoadShedding shedding;
    private final WindowSize size;
    private final FairQueue<PendingProposal> waiting = new FairQueue<>();
    private long waitingBytes;
    /// The proposal that has arrived last; null while none waits.
    private PendingProposal newest;
    private final Deque<StartedProposal> window = new ArrayDeque<>();
    private long windowBytes;
    /// When a proposal was last started, or the queue was last seen empty.
    private long lastStartNs;
    private long nextCheckNs = Long.MAX_VALUE;
    private final Pace pace = new Pace(new SustainedDuration(), new SustainedDuration());
    /// One proposal is timed after the other, so that a pause of the disk or a failover counts only
    /// once. Null between two measurements.
    private StartedProposal timed;

    /// Decides whether a waiting proposal may still start, and knows when a started one has ended.
    interface LoadShedding {

        /// Whether a proposal is neither applied nor taken for lost.
        boolean isInFlight(PendingProposal proposal);

        /// Fails a proposal that is given up, or that [WriteAdmission#checkWaiting] refuses.
        ///
        /// @return whether the proposal has a result now
        boolean drops(PendingProposal proposal, long resultNs, long drainNs,
                PendingProposal newest, long nowNs);
    }

    /// @param heldBytes what the window held when the proposal had entered it
    private record StartedProposal(PendingProposal proposal, long atNs, long heldBytes) {
    }

    /// The measurements since the queue was last empty.
    ///
    /// @param resultTime the time from a proposal's start to its result
    /// @param kibTime that time for each KiB of the window, whose size changes
    private record Pace(SustainedDuration resultTime, SustainedDuration kibTime) {

        void add(long tookNs, long bytes) {
            resultTime.add(tookNs);
            kibTime.add((tookNs << 10) / bytes);
        }

        void clear() {
            add(0, 1);
        }
    }

    LargeProposalWindow(BooleanSupplier engineBehind, LoadShedding shedding, WindowSize size) {
        this.size = size;
        this.engineBehind = engineBehind;
        this.shedding = shedding;
    }

    /// Whether a proposal must pass this window.
    static boolean isLarge(PendingProposal proposal) {
        return proposal.change() == null && proposal.client() != null
                && weightBytes(proposal) > MAX_SMALL_BYTES;
    }

    /// The number of visited keys is an upper bound, so it takes at most the smallest window.
    private static long weightBytes(PendingProposal proposal) {
        return Math.max(proposal.payload().sizeBytes(),
                Math.min(proposal.visitedKeyCount() * BYTES_PER_VISITED_KEY, WindowSize.MIN_BYTES));
    }

    /// Removes the ended proposals from the window. Called first in each turn.
    void releaseFinished(long nowNs) {
        while (!window.isEmpty() && !shedding.isInFlight(window.element().proposal())) {
            StartedProposal oldest = window.remove();
            PendingProposal proposal = oldest.proposal();
            windowBytes -= weightBytes(proposal);
            long tookNs = nowNs - oldest.atNs();
            size.onFinished(oldest.heldBytes(), tookNs, proposal.timeoutNs());
            if (oldest == timed) {
                // After a pause that outlasts the timeout, the next one would measure its rest.
                pace.add(proposal.isPresumedLost(nowNs) ? 0 : tookNs, oldest.heldBytes());
                timed = null;
            }
        }
        if (!window.isEmpty() && wasApplied(window.getLast().proposal(), nowNs)) {
            releaseLost(); // a member's proposals reach the log in their order, or not at all
        }
        if (!hasWaiting()) {
            lastStartNs = nowNs;
            newest = null;
            timed = null;
            pace.clear();
        }
        nextCheckNs = Long.MAX_VALUE;
    }

    private boolean wasApplied(PendingProposal proposal, long nowNs) {
        return !shedding.isInFlight(proposal) && proposal.handedTerm() != 0
                && !proposal.isPresumedLost(nowNs);
    }

    /// Empties the window, because the started proposals are no longer under way.
    void releaseLost() {
        window.clear();
        windowBytes = 0;
        timed = null;
    }

    void add(PendingProposal proposal) {
        waiting.add(proposal.client(), proposal);
        waitingBytes += weightBytes(proposal);
        newest = proposal;
    }

    /// Moves the waiting proposals that may start now to the queue `ready`.
    void startAllowed(Queue<PendingProposal> ready, long nowNs) {
        if (hasWaiting() && nowNs - lastStartNs <= MAX_WAIT_NS && engineBehind.getAsBoolean()) {
            nextCheckNs = nowNs + ENGINE_CHECK_NS;
            return;
        }
        boolean timesLast = timed == null;
        while (hasWaiting() && windowBytes < size.bytes()) {
            PendingProposal next = waiting.poll();
            if (!drops(next, nowNs)) {
                waiting.charge(next.client(), weightBytes(next));
                waitingBytes -= weightBytes(next);
                windowBytes += weightBytes(next);
                window.add(new StartedProposal(next, nowNs, windowBytes));
                timed = timesLast ? window.getLast() : timed;
                lastStartNs = nowNs;
                next.onWindowEntered(nowNs);
                ready.add(next);
            }
        }
    }

    private boolean drops(PendingProposal proposal, long nowNs) {
        long drainNs = ((windowBytes + waitingBytes) >> 10) * pace.kibTime().ns();
        // The window may have shrunk since the measurement, or may not fill again.
        long windowNs = ((size.bytes() + weightBytes(proposal)) >> 10) * pace.kibTime().ns();
        long resultNs = Math.min(pace.resultTime().ns(), Math.min(windowNs, drainNs));
        boolean drops = shedding.drops(proposal, resultNs, drainNs, newest, nowNs);
        waitingBytes -= drops ? weightBytes(proposal) : 0;
        return drops;
    }

    /// Removes the waiting proposals that have timed out, are given up, or would end too late.
    void shedLoad(long nowNs) {
        waiting.removeIf(proposal -> drops(proposal, nowNs));
    }

    boolean hasWaiting() {
        return waiting.size() > 0;
    }

    /// When [#startAllowed] must be called even without new input; [Long#MAX_VALUE] for never.
    long nextCheckNs() {
        return nextCheckNs;
    }
}
