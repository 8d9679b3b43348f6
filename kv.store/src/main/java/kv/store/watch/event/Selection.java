package kv.store.watch.event;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import kv.api.spi.storage.Slice;

/// Some events of a batch, in order, for a response. Shared by all watchers that receive the same
/// events. Immutable.
///
/// @param events the indexes of events in the batch
/// @param prevs the events' previous key-value pairs; null if the response contains none
/// @param from the first selected element of `events`
/// @param to the element of `events` after the last selected one
/// @param diskRead the read of the previous pairs that are on disk; null if no pair is. Sizes are
///     known at once, but the events can be written only after that read
public record Selection(EventBatch batch, int[] events, PrevValues prevs, int from, int to,
        CompletableFuture<Void> diskRead) {

    /// Size of a batch in bytes up to which a queued response always shares the batch's bytes.
    private static final int MAX_HELD_BYTES = 4096;
    /// A queued response shares the bytes of a batch above [#MAX_HELD_BYTES] only if the batch is
    /// at most this many times as large as the selected events. Otherwise the events are copied.
    private static final long MAX_HELD_SHARE = 4;

    /// Creates a selection that waits for no read.
    public Selection(EventBatch batch, int[] events, PrevValues prevs, int from, int to) {
        this(batch, events, prevs, from, to, null);
    }

    /// Whether previous pairs are missing, because their read is running or has failed.
    public boolean lacksPrevs() {
        return diskRead != null && (!diskRead.isDone() || diskRead.isCompletedExceptionally());
    }

    /// Whether the selection contains no events.
    public boolean isEmpty() {
        return from == to;
    }

    /// Number of events.
    public int size() {
        return to - from;
    }

    /// Revision of the first event.
    public long firstRevision() {
        return batch.revision(events[from]);
    }

    /// Revision of the last event.
    public long lastRevision() {
        return batch.revision(events[to - 1]);
    }

    /// Returns a part of this selection.
    public Selection part(int partFrom, int partTo) {
        return partFrom == from && partTo == to ? this
                : new Selection(batch, events, prevs, partFrom, partTo, diskRead);
    }

    /// Returns the events from a revision on.
    public Selection since(long revision) {
        int first = from;
        while (first < to && batch.revision(events[first]) < revision) {
            first++;
        }
        return part(first, to);
    }

    /// Returns the position after the last event that has the same revision as the event at `at`.
    public int endOfRevision(int at) {
        long revision = batch.revision(events[at]);
        int end = at + 1;
        while (end < to && batch.revision(events[end]) == revision) {
            end++;
        }
        return end;
    }

    /// Returns the events of the selected types.
    public Selection only(boolean puts, boolean deletions) {
        int[] kept = new int[size()];
        int count = 0;
        for (int i = from; i < to; i++) {
            if (batch.deleted(events[i]) ? deletions : puts) {
                kept[count++] = events[i];
            }
        }
        return count == size() ? this : new Selection(batch, kept, prevs, 0, count, diskRead);
    }

    /// Returns the same events with their previous key-value pairs, and starts to read the pairs
    /// that are on disk.
    ///
    /// @param queueBytes the memory for events that have to wait for that read
    /// @return null if the events are left to a scan
    public Selection with(PrevValues values, long queueBytes) {
        boolean needsDisk = false;
        for (int i = from; i < to; i++) {
            if (!values.look(events[i])) {
                return null;
            }
            needsDisk |= values.isOnDisk(events[i]);
        }
        Selection found = new Selection(batch, events, values, from, to);
        if (!needsDisk) {
            return found;
        }
        CompletableFuture<Void> read =
                found.sizeBytes() <= queueBytes ? values.startReads(events, from, to) : null;
        return read == null ? null : new Selection(batch, events, values, from, to, read);
    }

    /// Returns a selection for a response that waits in a queue. A selection keeps its whole batch
    /// in memory, with the previous pairs of all its events. So if the batch is much larger than
    /// the selected events, they are copied into a batch of their own.
    public Selection detached() {
        long held = batch.heldBytes() + (prevs == null ? 0 : prevs.heldBytes());
        // Other watchers may load more pairs of the same batch later.
        boolean few = prevs != null && batch.size() > MAX_HELD_SHARE * size();
        if (held <= MAX_HELD_BYTES || !few && held <= MAX_HELD_SHARE * sizeBytes()) {
            return this;
        }
        EventBatch own = batch.copy(events, from, to, batch.lastRevision());
        return new Selection(own, IntStream.range(0, size()).toArray(),
                prevs == null ? null : prevs.copy(own, events, from), 0, size(), diskRead);
    }

    /// Encoded size of one event in the response, in bytes.
    public int eventBytes(int at) {
        int prevBytes = prevs == null ? 0 : prevs.sizeBytes(events[at]);
        return prevBytes == 0
                ? batch.eventBytes(events[at]) : batch.eventBytes(events[at], prevBytes);
    }

    /// Encoded size of all events in the response, in bytes.
    public int sizeBytes() {
        int size = 0;
        for (int i = from; i < to; i++) {
            size += eventBytes(i);
        }
        return size;
    }

    /// Writes the encoded events. Events that are adjacent in the batch are written with one copy.
    void writeTo(OutputStream out) throws IOException {
        int at = from;
        while (at < to) {
            Slice prev = prevs == null ? null : prevs.get(events[at]);
            if (prev != null) {
                batch.write(out, events[at], prev);
                at++;
            } else {
                int end = endOfPiece(at);
                batch.write(out, events[at], events[end - 1] + 1);
                at = end;
            }
        }
    }

    private int endOfPiece(int start) {
        int end = start + 1;
        while (end < to && events[end] == events[end - 1] + 1
                && (prevs == null || prevs.get(events[end]) == null)) {
            end++;
        }
        return end;
    }
}
