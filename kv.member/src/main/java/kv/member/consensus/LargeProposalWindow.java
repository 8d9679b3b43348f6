package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.WindowSize;
import kv.member.loop.FairQueue;

/// Throttles the large commands of clients, and queues them fairly by their size. A command is also
/// large if it visits many keys. Confined to kvd-raft. Large commands wait
///
/// - while the [window][WindowSize] of started but unapplied large commands is full;
/// - while the storage engine is behind, so that the rest of its batches is left for small
///   commands. Small commands alone can keep the engine behind, so a window still starts twice a
///   second.
///
/// A waiting command is refused once it has less time left than it would need ([QueuePace]), so
/// that the window goes to commands that can still succeed.
final class LargeProposalWindow {

    private static final int MAX_SMALL_BYTES = 4 << 10;
    /// With this size for each visited key, a window takes some tens of milliseconds to apply.
    private static final int BYTES_PER_VISITED_KEY = 16;
    /// The number of visited keys is an upper bound, so it never takes the whole window.
    private static final long MAX_VISIT_BYTES = WindowSize.MIN_BYTES / 4;
    /// A started proposal that is this late no longer occupies the window, because it may have been
    /// lost. It is also the longest that proposals wait for the storage engine.
    private static final long MAX_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long ENGINE_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final BooleanSupplier engineBehind;
    private final Admission admission;
    private final WindowSize size;
    private final FairQueue<PendingProposal> waiting = new FairQueue<>();
    private final Queue<StartedProposal> window = new ArrayDeque<>();
    private long windowBytes;
    /// When a proposal was last started, or the queue was last seen empty.
    private long lastStartNs;
    private long nextCheckNs = Long.MAX_VALUE;
    private final QueuePace pace = new QueuePace();

    /// Decides whether a waiting proposal may still start.
    interface Admission {

        /// Fails a proposal that is given up or would end too late.
        ///
        /// @param expectedNs how long the proposal would take if it started now
        /// @return whether the proposal has a result now
        boolean drops(PendingProposal proposal, long expectedNs, long nowNs);
    }

    /// @param heldBytes what the window held when the proposal had entered it
    private record StartedProposal(PendingProposal proposal, long atNs, long heldBytes) {
    }

    LargeProposalWindow(BooleanSupplier engineBehind, Admission admission, WindowSize size) {
        this.size = size;
        this.engineBehind = engineBehind;
        this.admission = admission;
    }

    /// Whether a proposal must pass this window.
    static boolean isLarge(PendingProposal proposal) {
        return proposal.change() == null && proposal.client() != null
                && weightBytes(proposal) > MAX_SMALL_BYTES;
    }

    private static long weightBytes(PendingProposal proposal) {
        return Math.max(proposal.payload().sizeBytes(),
                Math.min(proposal.visitedKeyCount() * BYTES_PER_VISITED_KEY, MAX_VISIT_BYTES));
    }

    /// Removes the answered and the overdue proposals from the window. Called first in each turn.
    void releaseFinished(long nowNs) {
        while (!window.isEmpty() && (window.element().proposal().answered()
                || nowNs - window.element().atNs() > MAX_WAIT_NS + size.allowedNs())) {
            StartedProposal oldest = window.remove();
            windowBytes -= weightBytes(oldest.proposal());
            size.onFinished(oldest.heldBytes(), nowNs - oldest.atNs());
        }
        if (!hasWaiting()) {
            lastStartNs = nowNs;
            pace.clear();
        }
        pace.measure(nowNs);
        nextCheckNs = Long.MAX_VALUE;
    }

    void add(PendingProposal proposal) {
        waiting.add(proposal.client(), proposal);
    }

    /// Moves the waiting proposals that may start now to the queue `ready`.
    void startAllowed(Queue<PendingProposal> ready, long nowNs) {
        if (hasWaiting() && nowNs - lastStartNs <= MAX_WAIT_NS && engineBehind.getAsBoolean()) {
            nextCheckNs = nowNs + ENGINE_CHECK_NS;
            return;
        }
        while (hasWaiting() && windowBytes < size.bytes()) {
            PendingProposal next = waiting.poll();
            if (!drops(next, nowNs)) {
                waiting.charge(next.client(), weightBytes(next));
                windowBytes += weightBytes(next);
                window.add(new StartedProposal(next, nowNs, windowBytes));
                pace.onStart(next, nowNs);
                lastStartNs = nowNs;
                ready.add(next);
            }
        }
    }

    private boolean drops(PendingProposal proposal, long nowNs) {
        return admission.drops(proposal, pace.expectedNs(proposal, nowNs), nowNs);
    }

    /// Removes the waiting proposals that have timed out, are given up, or would end too late.
    void removeHopeless(long nowNs) {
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
