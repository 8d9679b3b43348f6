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
final class LargeProposals {

    private static final long WINDOW_BYTES = 1L << 20;
    /// After this time a started proposal no longer occupies the window, because it may have been
    /// lost. It is also the longest that proposals wait for the storage engine.
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long ENGINE_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final BooleanSupplier engineBehind;
    private final FairQueue<PendingProposal> waiting = new FairQueue<>();
    private final Queue<Started> window = new ArrayDeque<>();
    private long windowBytes;
    /// When a proposal was last started, or the queue was last seen empty.
    private long startedNs;
    private long nextCheckNs = Long.MAX_VALUE;

    private record Started(PendingProposal proposal, long atNs) {
    }

    LargeProposals(BooleanSupplier engineBehind) {
        this.engineBehind = engineBehind;
    }

    /// Removes the answered and the overdue proposals from the window. Called first in each turn.
    void finish(long nowNs) {
        while (!window.isEmpty() && (window.element().proposal().answered()
                || nowNs - window.element().atNs() > PATIENCE_NS)) {
            windowBytes -= window.remove().proposal().payload().sizeBytes();
        }
        if (!waiting()) {
            startedNs = nowNs;
        }
        nextCheckNs = Long.MAX_VALUE;
    }

    void add(PendingProposal proposal) {
        waiting.add(proposal.client(), proposal);
    }

    /// Moves the waiting proposals that may start now to the queue `ready`.
    void start(Queue<PendingProposal> ready, long nowNs) {
        if (waiting() && nowNs - startedNs <= PATIENCE_NS && engineBehind.getAsBoolean()) {
            nextCheckNs = nowNs + ENGINE_CHECK_NS;
            return;
        }
        while (waiting() && windowBytes < WINDOW_BYTES) {
            PendingProposal next = waiting.poll();
            waiting.charge(next.client(), next.payload().sizeBytes());
            windowBytes += next.payload().sizeBytes();
            window.add(new Started(next, nowNs));
            startedNs = nowNs;
            ready.add(next);
        }
    }

    /// Removes the waiting proposals that have timed out.
    void sweep() {
        waiting.removeIf(PendingProposal::answered);
    }

    boolean waiting() {
        return waiting.size() > 0;
    }

    /// When [#start] must be called even without new input; [Long#MAX_VALUE] for never.
    long nextCheckNs() {
        return nextCheckNs;
    }
}
