package kv.store.watch.event;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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
/// A [HistoryScan] calls [#load], which waits for the disk. An event loop calls [#look], which
/// learns only the size of a pair on disk, and then [#startReads]. Above
/// [EventCollector#MAX_BYTES] or [#MAX_DISK_READS], an event loop gets no more pairs. The watchers
/// concerned then catch up with a scan.
public final class PrevValues {

    private static final Slice ABSENT = Slice.of(new byte[0]);
    private static final Slice ON_DISK = Slice.of(new byte[0]);
    /// Limits how long a large deletion delays the pairs of other watchers.
    private static final int MAX_DISK_READS = 1024;
    /// Heap memory of an array and its slice in bytes, without the content.
    private static final int OBJECT_BYTES = 64;

    /// The size at which [#load] ends a batch.
    private static final int BATCH_BYTES = 256 << 10;

    private final EventBatch batch;
    private final PrevReader reader;
    /// The pairs of the events for which `found` has [#ON_DISK].
    private final Map<Integer, DiskPair> onDisk = new HashMap<>();
    private KeyReads reads;
    private Slice[] found;
    private long heldBytes;

    /// @param row null until the read has started
    private record DiskPair(Hit hit, CompletableFuture<Slice> row) {
    }

    /// @param reads a state that contains the batch's revisions
    /// @param reader null if all needed pairs come from [#load]
    public PrevValues(EventBatch batch, KeyReads reads, PrevReader reader) {
        this.batch = batch;
        this.reads = reads;
        this.reader = reader;
    }

    /// Called after the last look-up, so that a queued response does not keep the state's pending
    /// batches in memory.
    public void releaseState() {
        reads = null;
    }

    /// Finds the previous pair of an event in memory, or else its place on disk.
    ///
    /// @return false if the pair is left to a scan
    boolean look(int event) {
        if (found == null) {
            found = new Slice[batch.size()];
        }
        if (found[event] == null) {
            hold(event, batch.created(event) ? ABSENT : findWithoutWaiting(event));
        }
        return found[event] != null;
    }

    /// Whether [#look] has not found an event's previous pair in memory.
    boolean isOnDisk(int event) {
        return found[event] == ON_DISK;
    }

    /// Starts the reads of those pairs of some events that are on disk.
    ///
    /// @param events indexes in this batch, of which those from `from` to before `to` count
    /// @return a future of all these reads; null if a pair is left to a scan
    CompletableFuture<Void> startReads(int[] events, int from, int to) {
        List<CompletableFuture<Slice>> rows = new ArrayList<>();
        for (int i = from; i < to; i++) {
            if (isOnDisk(events[i])) {
                rows.add(startRead(events[i]));
            }
        }
        return rows.contains(null)
                ? null : CompletableFuture.allOf(rows.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Slice> startRead(int event) {
        DiskPair pair = onDisk.get(event);
        if (pair.row() == null) {
            pair = new DiskPair(
                    pair.hit(), reader.read(reads, pair.hit(), batch.revision(event) - 1));
            onDisk.put(event, pair);
        }
        return pair.row();
    }

    private void hold(int event, Slice pair) {
        found[event] = pair;
        heldBytes += memoryBytes(event);
    }

    private long memoryBytes(int event) {
        return found[event] == null || found[event] == ABSENT ? 0 : sizeBytes(event) + OBJECT_BYTES;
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
        return memoryBytes(event);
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
        PrevValues copy = new PrevValues(copied, null, null);
        if (found != null) {
            copy.found = new Slice[copied.size()];
            for (int i = 0; i < copied.size(); i++) {
                if (isOnDisk(events[from + i])) {
                    copy.onDisk.put(i, onDisk.get(events[from + i]));
                }
                copy.hold(i, found[events[from + i]]);
            }
        }
        return copy;
    }

    /// Heap memory that the pairs use once they are read, in bytes.
    long heldBytes() {
        return heldBytes;
    }

    /// The encoded size of an event's previous pair; 0 if the key did not exist.
    int sizeBytes(int event) {
        return isOnDisk(event) ? onDisk.get(event).hit().rowBytes() : found[event].length();
    }

    /// The previous pair of an event, which must have been read; null if the key did not exist.
    Slice get(int event) {
        Slice prev = isOnDisk(event) ? onDisk.get(event).row().resultNow() : found[event];
        return prev == ABSENT ? null : prev;
    }

    private Slice findWithoutWaiting(int event) {
        // The engine of a replaced state stays open only for readers with a pin, such as scans.
        if (heldBytes >= EventCollector.MAX_BYTES || reads.pins().retired()) {
            return null;
        }
        Hit hit = previousVersion(event);
        if (hit == null) {
            return ABSENT;
        }
        if (reads.rows().findWithoutWaiting(hit.main(), hit.sub()) instanceof Slice row) {
            return alone(row);
        }
        if (onDisk.size() == MAX_DISK_READS) {
            return null;
        }
        onDisk.put(event, new DiskPair(hit, null));
        return ON_DISK;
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
        throw InconsistentStore.missingRow(hit.main(), hit.sub());
    }

    /// Copies a row that is a slice of the large array of a pending batch. Otherwise a response
    /// that is queued for its client would keep the whole array in memory.
    private static Slice alone(Slice row) {
        return row.array().length > 2 * row.length() + OBJECT_BYTES
                ? Slice.of(row.toBytes()) : row;
    }
}
