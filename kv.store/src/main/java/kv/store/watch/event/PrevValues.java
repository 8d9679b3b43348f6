package kv.store.watch.event;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;
import kv.store.range.InconsistentStore;
import kv.store.range.KeyReads;
import kv.store.schema.RevisionKey;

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

    /// The size at which [#load] ends a batch.
    private static final int BATCH_BYTES = 256 << 10;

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
        heldBytes += memoryBytes(pair);
    }

    private static long memoryBytes(Slice pair) {
        return pair == null || pair == ABSENT ? 0 : pair.length() + OBJECT_BYTES;
    }

    /// Loads the previous pair of an event, and may wait for the disk. The pairs of some later
    /// events come in the same batch, because they are scattered over the engine's files.
    ///
    /// @param wanted the keys whose pairs are needed, which include that of this event
    /// @return the memory in bytes that the pair uses
    long load(int event, KeySet wanted) {
        if (found == null) {
            found = new Slice[batch.size()];
        }
        if (found[event] == null) {
            loadFrom(event, wanted);
        }
        return memoryBytes(found[event]);
    }

    private void loadFrom(int firstEvent, KeySet wanted) {
        Map<Integer, Hit> hitsByEvent = new LinkedHashMap<>();
        long bytes = 0;
        for (int event = firstEvent; event < batch.size() && bytes < BATCH_BYTES; event++) {
            if (wanted.contains(batch.key(event))) {
                Hit hit = previousVersion(event);
                if (hit == null) {
                    hold(event, ABSENT);
                } else {
                    hitsByEvent.put(event, hit);
                    bytes += hit.rowBytes() + OBJECT_BYTES;
                }
            }
        }
        Iterator<Slice> rows = Arrays.asList(reads.rows().findAll(hitsByEvent.values().stream()
                .map(hit -> RevisionKey.of(hit.main(), hit.sub())).toList(), 0)).iterator();
        hitsByEvent.forEach((event, hit) -> hold(event, toPair(event, hit, rows.next())));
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
        Hit hit = previousVersion(event);
        if (hit == null) {
            return ABSENT;
        }
        return toPair(event, hit, waiting ? reads.rows().find(hit.main(), hit.sub())
                : reads.rows().findWithoutWaiting(hit.main(), hit.sub()));
    }

    private Hit previousVersion(int event) {
        return batch.created(event) || isPreviousCompacted(event)
                ? null : reads.find(batch.key(event).toBytes(), batch.revision(event) - 1);
    }

    /// Index and storage keep compacted versions for a while, but these must not be sent any more.
    private boolean isPreviousCompacted(int event) {
        return reads.pins().removedBelow() >= batch.revision(event);
    }

    private Slice toPair(int event, Hit hit, Slice row) {
        if (row != null || isPreviousCompacted(event)) {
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
