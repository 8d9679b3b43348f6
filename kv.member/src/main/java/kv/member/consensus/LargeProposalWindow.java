package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.FairQueue;

/// Throttles the large commands of clients, and queues them fairly by their size. Confined to
/// kvd-raft. Large commands wait
///
/// - while the window of started but unapplied large commands is full;
/// - while the storage engine is behind, so that the rest of its batches is left for small
///   commands. Small commands alone can keep the engine behind, so a window still starts twice a
///   second.
final class LargeProposalWindow {

    private static final long WINDOW_BYTES = 1L << 20;
    /// After this time a started proposal no longer occupies the window, because it may have been
    /// lost. It is also the longest that proposals wait for the storage engine.
    private static final long MAX_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long ENGINE_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final BooleanSupplier engineBehind;
    private final FairQueue<PendingProposal> waiting = new FairQueue<>();
    private final Queue<StartedProposal> window = new ArrayDeque<>();
    private long windowBytes;
    /// When a proposal was last started, or the queue was last seen empty.
    private long lastStartNs;
    private long nextCheckNs = Long.MAX_VALUE;

    private record StartedProposal(PendingProposal proposal, long atNs) {
    }

    LargeProposalWindow(BooleanSupplier engineBehind) {
        this.engineBehind = engineBehind;
    }

    /// Removes the answered and the overdue proposals from the window. Called first in each turn.
    void releaseFinished(long nowNs) {
        while (!window.isEmpty() && (window.element().proposal().answered()
                || nowNs - window.element().atNs() > MAX_WAIT_NS)) {
            windowBytes -= window.remove().proposal().payload().sizeBytes();
        }
        if (!hasWaiting()) {
            lastStartNs = nowNs;
        }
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
        while (hasWaiting() && windowBytes < WINDOW_BYTES) {
            PendingProposal next = waiting.poll();
            waiting.charge(next.client(), next.payload().sizeBytes());
            windowBytes += next.payload().sizeBytes();
            window.add(new StartedProposal(next, nowNs));
            lastStartNs = nowNs;
            ready.add(next);
        }
    }

    /// Removes the waiting proposals whose client has its answer, as after a timeout.
    void removeTimedOut() {
        waiting.removeIf(PendingProposal::answered);
    }

    boolean hasWaiting() {
        return waiting.size() > 0;
    }

    /// When [#startAllowed] must be called even without new input; [Long#MAX_VALUE] for never.
    long nextCheckNs() {
        return nextCheckNs;
    }
}
