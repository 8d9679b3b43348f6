package kv.member.consensus;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
/// - while a window of them is not yet applied. It holds about what can be written in the time that
///   a small proposal takes anyway, so it is larger with a slow disk or distant members;
/// - while the storage engine is behind, so that the rest of its batches is left for small ones.
///   Small ones alone can keep it behind, so a window still starts twice a second;
/// - for a pause after each proposal, if their client floods while others make small calls. The
///   disk would otherwise never be idle when one of these needs it.
final class ProposalQueue {

    private static final int MAX_PROPOSALS = 4096;
    private static final long MAX_BATCH_BYTES = 8L << 20;
    private static final int SMALL_BYTES = 4 << 10;
    private static final long MIN_WINDOW_BYTES = 256 << 10;
    private static final long NS_PER_BYTE = 8;
    /// After this time a proposal no longer occupies the window, because it may have been lost.
    /// Large proposals wait no longer for the storage engine.
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long ENGINE_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /// A client with so much waiting floods.
    private static final long FLOOD_BYTES = 2L << 20;
    /// The length of a flood's pause, as a multiple of the time that its last window took.
    private static final int PAUSE_FACTOR = 3;
    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /// A proposal that has waited so long is not paced, so that it does not time out.
    private static final long MAX_PACED_NS = TimeUnit.SECONDS.toNanos(2);

    private final Mailbox<PendingProposal> arrived;
    private final BooleanSupplier engineBehind;
    private final Predicate<String> smallCallsBesides;
    private final Consumer<PendingProposal> cancel;
    private final FairQueue<PendingProposal> large = new FairQueue<>();
    private final Queue<Started> window = new ArrayDeque<>();
    private long windowBytes;
    private final CommitTime commitTime = new CommitTime(MAX_BATCH_BYTES * NS_PER_BYTE);
    private long nextCheckNs = Long.MAX_VALUE;
    /// When [#large] was last empty or swept.
    private long sweptNs;
    private long pausedUntilNs = Long.MIN_VALUE;

    private record Started(PendingProposal proposal, long atNs, boolean paced) {
    }

    /// @param cancel refuses a proposal that will never start, because its client has left
    ProposalQueue(Wakeup wakeup, BooleanSupplier engineBehind,
            Predicate<String> smallCallsBesides, Consumer<PendingProposal> cancel) {
        this.smallCallsBesides = smallCallsBesides;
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
        if (bytes > 0) {
            commitTime.offer(batch.getLast(), window.isEmpty());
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
            if (done.paced()) {
                pausedUntilNs =
                        nowNs + Math.min((nowNs - done.atNs()) * PAUSE_FACTOR, MAX_PAUSE_NS);
            }
        }
        commitTime.check(nowNs);
    }

    private void startLarge(List<PendingProposal> batch, long nowNs) {
        if (nowNs - sweptNs > PATIENCE_NS) {
            sweptNs = nowNs;
            large.removeIf(this::dismiss); // their memory is no longer counted
        } else if (engineBehind.getAsBoolean()) {
            nextCheckNs = nowNs + ENGINE_CHECK_NS;
            return;
        }
        long limitBytes = Math.max(MIN_WINDOW_BYTES, commitTime.usualNs() / NS_PER_BYTE);
        while (windowBytes < limitBytes && large.size() > 0) {
            boolean paced = floods(large.peek(), nowNs);
            if (paced && windowBytes >= MIN_WINDOW_BYTES) {
                return;
            }
            if (paced && nowNs < pausedUntilNs) {
                nextCheckNs = pausedUntilNs;
                return;
            }
            PendingProposal next = large.poll();
            if (!dismiss(next)) {
                large.charge(next.client(), next.payload().sizeBytes());
                windowBytes += next.payload().sizeBytes();
                window.add(new Started(next, nowNs, paced));
                batch.add(next);
            }
        }
    }

    private boolean floods(PendingProposal next, long nowNs) {
        return large.size(next.client()) * (long) next.payload().sizeBytes() >= FLOOD_BYTES
                && nowNs - next.startNs() < MAX_PACED_NS && smallCallsBesides.test(next.client());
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
        return large.size() > 0 || commitTime.timing();
    }

    /// When [#fill] must be called although nothing has happened; [Long#MAX_VALUE] for never.
    long nextCheckNs() {
        return nextCheckNs;
    }
}
