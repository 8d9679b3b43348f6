package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.FairQueue;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;

/// The proposals that are not yet in a batch. Confined to kvd-raft, except [#put].
///
/// Entries are synced, sent and applied in the order of the log, so this is the last place where
/// one can pass another. Small proposals and those of the member itself never wait. The large ones
/// of clients take turns by their size, and wait
///
/// - while a window of them is not yet applied;
/// - while the storage engine is behind, so that the rest of its batches is left for small ones.
///   Small ones alone can keep it behind, so a window still starts twice a second.
final class ProposalQueue {

    private static final int MAX_PROPOSALS = 4096;
    private static final long MAX_BATCH_BYTES = 8L << 20;
    private static final int SMALL_BYTES = 4 << 10;
    private static final long WINDOW_BYTES = 1L << 20;
    /// After this time a proposal no longer occupies the window, because it may have been lost.
    /// Large proposals wait no longer for the storage engine.
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long ENGINE_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Mailbox<PendingProposal> arrived;
    private final BooleanSupplier engineBehind;
    private final Consumer<PendingProposal> cancel;
    private final FairQueue<PendingProposal> large = new FairQueue<>();
    private final Queue<Started> window = new ArrayDeque<>();
    private long windowBytes;
    private long nextCheckNs = Long.MAX_VALUE;
    /// When [#large] was last empty or swept.
    private long sweptNs;

    private record Started(PendingProposal proposal, long atNs) {
    }

    /// @param cancel refuses a proposal that will never start, because its client has left
    ProposalQueue(Wakeup wakeup, BooleanSupplier engineBehind, Consumer<PendingProposal> cancel) {
        this.arrived = new Mailbox<>(wakeup);
        this.engineBehind = engineBehind;
        this.cancel = cancel;
    }

    /// Adds a proposal. Any thread.
    void put(PendingProposal proposal) {
        arrived.put(proposal);
    }

    /// Moves the proposals that may start now to a batch.
    void fill(List<PendingProposal> batch, long nowNs) {
        finish(nowNs);
        if (large.size() == 0) {
            sweptNs = nowNs;
        }
        long bytes = 0;
        while (batch.size() < MAX_PROPOSALS && bytes < MAX_BATCH_BYTES) {
            PendingProposal next = arrived.poll();
            if (next == null) {
                break;
            }
            if (next.payload().sizeBytes() > SMALL_BYTES && next.client() != null) {
                large.add(next.client(), next);
            } else if (!next.answered()) {
                batch.add(next);
                bytes += next.payload().sizeBytes();
            }
        }
        nextCheckNs = Long.MAX_VALUE;
        if (large.size() > 0) {
            startLarge(batch, nowNs);
        }
    }

    private void finish(long nowNs) {
        while (!window.isEmpty() && (window.peek().proposal().answered()
                || nowNs - window.peek().atNs() > PATIENCE_NS)) {
            Started done = window.remove();
            windowBytes -= done.proposal().payload().sizeBytes();
        }
    }

    private void startLarge(List<PendingProposal> batch, long nowNs) {
        if (nowNs - sweptNs > PATIENCE_NS) {
            sweptNs = nowNs;
            large.removeIf(this::dismiss); // their memory is no longer counted
        } else if (engineBehind.getAsBoolean()) {
            nextCheckNs = nowNs + ENGINE_CHECK_NS;
            return;
        }
        while (windowBytes < WINDOW_BYTES && large.size() > 0) {
            PendingProposal next = large.poll();
            if (!dismiss(next)) {
                large.charge(next.client(), next.payload().sizeBytes());
                windowBytes += next.payload().sizeBytes();
                window.add(new Started(next, nowNs));
                batch.add(next);
            }
        }
    }

    /// Whether a large proposal is no longer wanted. If its client has given up, it must not start,
    /// or it would overwrite what that client has written since.
    private boolean dismiss(PendingProposal proposal) {
        if (proposal.cancelled()) {
            cancel.accept(proposal);
        }
        return proposal.answered();
    }

    /// Whether [#fill] must be called as soon as a proposal is applied.
    boolean awaitsApply() {
        return large.size() > 0;
    }

    /// When [#fill] must be called although nothing has happened; [Long#MAX_VALUE] for never.
    long nextCheckNs() {
        return nextCheckNs;
    }
}
