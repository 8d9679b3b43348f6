package kv.store.rows;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/// The batches that are not yet in the engine, oldest first: the sealed ones, then the open one.
/// Confined to kvd-apply, except [#poll] and [#committed], which kvd-engine calls.
///
/// A batch stays visible to new readers until its commit is visible in the engine, and to older
/// views for as long as they are used.
public final class PendingBatches {

    /// Maximum number of sealed batches that wait for the storage engine. At this limit,
    /// entries are applied only until the open batch is full.
    public static final int MAX_SEALED = 2;

    private final SealLimits limits;
    private final ValueCache cache;
    private final ArrayDeque<PendingBatch> sealed = new ArrayDeque<>();
    private List<PendingBatch> visible;
    private final ConcurrentLinkedQueue<PendingBatch> queue = new ConcurrentLinkedQueue<>();
    private volatile long committedSequence;
    private volatile long sealedSequence;
    private volatile boolean halfFull;
    private PendingBatch open;
    private long openedNs;
    private long sealedIndex;
    private RowCount committedRows = RowCount.NONE;

    /// Limits at which a batch is sealed, that is passed to the storage engine; the first
    /// one reached counts.
    ///
    /// @param ageNs time since the batch was first seen to be non-empty
    /// @param operations number of changes
    /// @param sizeBytes memory of the rows in bytes, and also the size of their log entries
    public record SealLimits(long ageNs, int operations, long sizeBytes) {
    }

    /// @param index consistent index of the engine
    /// @param term term of the entry at `index`
    public PendingBatches(SealLimits limits, ValueCache cache, long index, long term) {
        this.limits = limits;
        this.cache = cache;
        open = new PendingBatch(1);
        open.begin(index, term);
        sealedIndex = index;
        visible = List.of(open);
    }

    /// The open batch, to which kvd-apply adds.
    public PendingBatch open() {
        return open;
    }

    /// The batches that a new reader must search, oldest first. Removes those that were
    /// committed. Returns the same list instance if nothing has changed.
    public List<PendingBatch> visible() {
        boolean shorter = false;
        while (!sealed.isEmpty() && sealed.peekFirst().sequence() <= committedSequence) {
            sealed.removeFirst();
            shorter = true;
        }
        if (shorter || visible.getLast() != open) {
            List<PendingBatch> batches = new ArrayList<>(sealed);
            batches.add(open);
            visible = batches;
        }
        return visible;
    }

    /// Whether [#MAX_SEALED] batches wait for the storage engine, so that the open one cannot be
    /// sealed. Any thread.
    public boolean backlogged() {
        return sealedSequence - committedSequence >= MAX_SEALED;
    }

    /// Whether the open batch cannot be sealed, and half of it was used at the last [#sealIfDue].
    /// Any thread.
    public boolean nearlyFull() {
        return backlogged() && halfFull;
    }

    /// Whether the open batch has reached its limit in bytes.
    public boolean full() {
        return open.heldBytes() >= limits.sizeBytes;
    }

    long limitBytes() {
        return limits.sizeBytes;
    }

    /// Whether the storage engine has committed all sealed batches.
    public boolean drained() {
        return committedSequence == sealedSequence;
    }

    /// Whether there are changes that were not yet passed to the storage engine.
    public boolean dirty() {
        return open.operations() > 0 || open.consistentIndex() > sealedIndex;
    }

    /// Passes the open batch to the storage engine if it has reached a limit and fewer
    /// than [#MAX_SEALED] batches wait there.
    ///
    /// @return whether the batch was passed on
    public boolean sealIfDue(long nowNs) {
        if (!dirty()) {
            return false;
        }
        if (openedNs == 0) {
            openedNs = nowNs;
        }
        halfFull = open.heldBytes() >= limits.sizeBytes / 2;
        boolean due = open.operations() >= limits.operations
                || open.entryBytes() >= limits.sizeBytes
                || full() || nowNs - openedNs >= limits.ageNs;
        return due && !backlogged() && seal();
    }

    /// Passes the open batch to the storage engine unless it is empty, however many batches
    /// wait there.
    ///
    /// @return whether the batch was passed on
    public boolean seal() {
        if (!dirty()) {
            return false;
        }
        seal(open.successor());
        return true;
    }

    /// Passes the open batch to the storage engine, and opens another.
    void seal(PendingBatch next) {
        open.publish();
        sealed.addLast(open);
        sealedSequence = open.sequence();
        queue.add(open);
        sealedIndex = open.consistentIndex();
        open = next;
        halfFull = false;
        openedNs = 0;
    }

    /// Removes and returns the oldest batch that waits for the storage engine; null if
    /// there is none. Called on kvd-engine.
    public PendingBatch poll() {
        return queue.poll();
    }

    /// Called on kvd-engine when new reads of the storage engine see the batch's rows.
    public void committed(PendingBatch batch) {
        batch.forEachRow(batch.rowCount(), cache::put);
        committedRows = committedRows.plus(batch.operations(), batch.sizeBytes());
        committedSequence = batch.sequence();
    }

    /// The changes of all committed batches. Called on kvd-engine.
    public RowCount committedRows() {
        return committedRows;
    }

    /// Number of the newest batch that is committed to the storage engine. Any thread.
    public long committedSequence() {
        return committedSequence;
    }

    /// Number of the newest batch that was passed to the storage engine. Any thread.
    public long sealedSequence() {
        return sealedSequence;
    }
}
