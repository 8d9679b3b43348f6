package kv.store.watch.event;

/// Collects events that watchers have missed, in revision order, until the batch is full: at 1,000
/// revisions, as in etcd, or at [#fullBytes]. A batch always contains whole revisions, so the last
/// one may exceed that size. One thread.
public final class EventCollector {

    /// Size at which a batch is full, whatever the memory.
    static final int MAX_BYTES = 8 << 20;

    private static final int MAX_REVISIONS = 1000;
    private static final int FIRST_BYTES = 1024;
    private static final int FIRST_EVENTS = 8;

    private final EventBatch.Builder builder = new EventBatch.Builder(FIRST_BYTES, FIRST_EVENTS);
    private final long first;
    private final long fullBytes;
    private long current = -1;
    private long bytesBefore;
    private int revisions;

    /// @param first the first revision of the batch
    /// @param memoryBytes the memory for events
    public EventCollector(long first, long memoryBytes) {
        this.first = first;
        // The array of a batch doubles and is copied, and several batches are read at a time.
        fullBytes = Math.clamp(memoryBytes / 8, 1, MAX_BYTES);
    }

    /// Size at which a batch is full: of its events and, in a [HistoryScan], also of their previous
    /// key-value pairs.
    long fullBytes() {
        return fullBytes;
    }

    /// Makes room for events of this size, as far as the batch can take them.
    void expect(long sizeBytes) {
        builder.reserve((int) Math.max(0, Math.min(sizeBytes, fullBytes - builder.sizeBytes())));
    }

    /// Whether the batch has room for an event of this revision.
    public boolean takes(long revision) {
        return revision == current
                || revisions < MAX_REVISIONS && builder.sizeBytes() < fullBytes;
    }

    /// Returns the builder to which the events of this revision must be added.
    public EventBatch.Builder at(long revision) {
        if (revision != current) {
            current = revision;
            bytesBefore = builder.sizeBytes();
            revisions++;
        }
        return builder;
    }

    /// Size of the newest revision's events so far in bytes.
    long revisionBytes() {
        return builder.sizeBytes() - bytesBefore;
    }

    /// Adds the events of another batch that belong to some keys, from a revision on, until this
    /// batch is full.
    ///
    /// @return the last revision that was searched completely
    public long addAll(EventBatch batch, long fromRevision, KeySet keys) {
        for (int event = batch.firstAt(fromRevision); event < batch.size(); event++) {
            long revision = batch.revision(event);
            if (!takes(revision)) {
                return revision - 1;
            }
            if (keys.contains(batch.key(event))) {
                at(revision).add(batch, event);
            }
        }
        return batch.lastRevision();
    }

    /// Returns the batch. It covers the revisions up to `last`.
    public EventBatch build(long last) {
        return builder.build(first, last);
    }
}
