package kv.store.watch.event;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;

/// The newest batches, which cover consecutive revisions; bounded by number, bytes and age.
/// kvd-apply adds batches, any thread reads them. A reader gets the correct batch, or none if it
/// has been overwritten.
public final class EventRing {

    private static final long AGE_NS = TimeUnit.SECONDS.toNanos(2);
    /// So much is kept whatever its age.
    private static final long AGELESS_BYTES = 2 << 20;

    private final AtomicReferenceArray<EventBatch> slots;
    private final long maxBytes;
    private volatile long oldest;
    private volatile long next;
    private volatile long lastRevision;
    private long bytes;
    /// The batches before this one were added before [#markedNs].
    private long marked;
    private long markedNs;

    /// @param batches maximum number of batches
    /// @param maxBytes maximum size of all batches; the newest is kept whatever its size
    /// @param revision the last revision before the first batch
    public EventRing(int batches, long maxBytes, long revision) {
        slots = new AtomicReferenceArray<>(batches);
        this.maxBytes = maxBytes;
        lastRevision = revision;
    }

    /// The last revision that was added or skipped.
    public long lastRevision() {
        return lastRevision;
    }

    /// Memory of all batches. Other threads than kvd-apply get a recent value.
    public long heldBytes() {
        return bytes;
    }

    /// Adds the batch that follows the last one. Called on kvd-apply.
    public void add(EventBatch batch) {
        bytes += batch.heldBytes();
        while (oldest < next && (bytes > maxBytes || next - oldest == slots.length())) {
            dropOldest();
        }
        slots.set(slot(next), batch);
        next++;
        lastRevision = batch.lastRevision();
    }

    /// Removes all batches. The next batch will follow `revision`. Called on kvd-apply.
    public void skipTo(long revision) {
        while (oldest < next) {
            dropOldest();
        }
        lastRevision = revision;
    }

    /// Removes batches that are some seconds old. So the memory follows the rate of changes, and
    /// only a watcher that is far behind needs storage. Called on kvd-apply.
    public void expire(long nowNs) {
        if (marked > 0 && nowNs - markedNs < AGE_NS) {
            return;
        }
        while (oldest < marked && bytes > AGELESS_BYTES) {
            dropOldest();
        }
        marked = next;
        markedNs = nowNs;
    }

    private void dropOldest() {
        bytes -= slots.getAndSet(slot(oldest), null).heldBytes();
        oldest++;
    }

    /// The batch that covers `revision`, or null if it is not published yet or was removed.
    public EventBatch find(long revision) {
        long low = oldest;
        long high = next - 1;
        while (low <= high) {
            long middle = low + high >>> 1;
            EventBatch batch = slots.get(slot(middle));
            if (batch == null || batch.lastRevision() < revision) {
                low = middle + 1;
            } else if (batch.firstRevision() > revision) {
                high = middle - 1;
            } else {
                return batch;
            }
        }
        return null;
    }

    private int slot(long sequence) {
        return (int) (sequence % slots.length());
    }
}
