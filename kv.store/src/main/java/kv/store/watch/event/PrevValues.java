package kv.store.watch.event;

import kv.api.spi.storage.Slice;
import kv.store.index.Hit;
import kv.store.range.InconsistentStore;
import kv.store.range.KeyReads;

/// The previous key-value pairs of one batch's events, that is, each key's value before the event.
/// A pair is read at most once and shared by all watchers. Confined to one thread at a time. The
/// caller has pinned the revision before the batch, or accepts that pairs removed by a compaction
/// are missing.
///
/// On an event loop (`waiting` false) the memory is limited too: above [EventCollector#MAX_BYTES]
/// no more pairs are loaded. The watchers concerned then read from storage with a [HistoryScan],
/// which has the same limit.
public final class PrevValues {

    private static final Slice ABSENT = Slice.of(new byte[0]);
    /// Heap memory of an array and its slice in bytes, without the content.
    private static final int OBJECT_BYTES = 64;

    private final EventBatch batch;
    private final KeyReads reads;
    private final boolean waiting;
    private Slice[] found;
    private long heldBytes;

    /// @param reads a state that contains the batch's revisions
    /// @param waiting whether a pair may be read from disk
    public PrevValues(EventBatch batch, KeyReads reads, boolean waiting) {
        this.batch = batch;
        this.reads = reads;
        this.waiting = waiting;
    }

    /// Loads the previous pair of an event if it is not loaded yet.
    ///
    /// @return false if the pair can only be read from disk, and waiting is not allowed
    boolean look(int event) {
        if (found == null) {
            found = new Slice[batch.size()];
        }
        if (found[event] == null) {
            Slice pair = batch.created(event) ? ABSENT : read(event);
            if (pair == null) {
                return false;
            }
            hold(event, pair);
        }
        return true;
    }

    private void hold(int event, Slice pair) {
        found[event] = pair;
        heldBytes += pair == null || pair == ABSENT ? 0 : pair.length() + OBJECT_BYTES;
    }

    /// Loads the previous pair of an event.
    ///
    /// @return the memory in bytes that the pair uses
    long load(int event) {
        long before = heldBytes;
        look(event);
        return heldBytes - before;
    }

    /// Returns the loaded pairs of some events, for a copy of the batch that contains only these
    /// events.
    ///
    /// @param events indexes in this batch
    /// @param from the first element of `events` that belongs to the copy
    PrevValues copy(EventBatch copied, int[] events, int from) {
        PrevValues copy = new PrevValues(copied, reads, waiting);
        if (found != null) {
            copy.found = new Slice[copied.size()];
            for (int i = 0; i < copied.size(); i++) {
                copy.hold(i, found[events[from + i]]);
            }
        }
        return copy;
    }

    /// Heap memory that the loaded pairs use, in bytes.
    long heldBytes() {
        return heldBytes;
    }

    /// The previous pair of an event, which must be loaded; null if the key did not exist.
    Slice get(int event) {
        Slice prev = found[event];
        return prev == ABSENT ? null : prev;
    }

    private Slice read(int event) {
        // The engine of a replaced state stays open only for readers with a pin, such as scans.
        if (!waiting && (heldBytes >= EventCollector.MAX_BYTES || reads.pins().retired())) {
            return null;
        }
        long before = batch.revision(event) - 1;
        // Index and storage keep compacted versions for a while, but these must not be sent any
        // more.
        Hit hit = reads.pins().removedBelow() > before
                ? null : reads.find(batch.key(event).toBytes(), before);
        if (hit == null) {
            return ABSENT;
        }
        Slice row = waiting ? reads.rows().find(hit.main(), hit.sub())
                : reads.rows().findWithoutWaiting(hit.main(), hit.sub());
        if (row != null || reads.pins().removedBelow() > before) {
            return row == null ? ABSENT : alone(row);
        }
        if (waiting) {
            throw InconsistentStore.missingRow(hit.main(), hit.sub());
        }
        return null;
    }

    /// Copies a row that is a slice of the large array of a pending batch. Otherwise a response
    /// that is queued for its client would keep the whole array in memory.
    private static Slice alone(Slice row) {
        return row.array().length > 2 * row.length() + OBJECT_BYTES
                ? Slice.of(row.toBytes()) : row;
    }
}
