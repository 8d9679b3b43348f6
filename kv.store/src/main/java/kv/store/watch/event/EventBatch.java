package kv.store.watch.event;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.function.Predicate;
import kv.api.spi.storage.Slice;
import kv.store.range.KeyReads;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.Varints;

/// The events of consecutive revisions, encoded once and shared by all watchers. Immutable; any
/// thread.
///
/// Each event is encoded as a complete field of a `WatchResponse`, so adjacent events are written
/// to a response with one copy:
///
/// ```
/// tag 11 | length | type, unless put | tag 2 | length | KeyValue as stored
/// start           body
/// ```
///
/// The KeyValue of a deletion is the stored one plus its mod revision, which the store omits.
public final class EventBatch {

    private static final int EVENTS_TAG = 11 << 3 | 2;
    private static final int TYPE_TAG = 1 << 3;
    private static final int KV_TAG = 2 << 3 | 2;
    private static final int PREV_KV_TAG = 3 << 3 | 2;
    private static final int MOD_REVISION_TAG = 3 << 3;
    private static final int DELETE = 1;
    private static final int KEY_TAG = 1 << 3 | 2;
    private static final int CREATE_REVISION_TAG = 2 << 3;

    private static final int WIDTH = 4;
    private static final int BODY = 1;
    private static final int KEY = 2;
    private static final int KEY_SIZE_AND_MARKS = 3;
    private static final int DELETED = 1;
    private static final int CREATED = 2;
    private static final int MARK_BITS = 2;
    /// The most that an event adds to its row.
    private static final int FRAME_BYTES = 24;

    private final long firstRevision;
    private final long lastRevision;
    private final byte[] bytes;
    private final int[] places;
    private final long[] revisions;
    private final int size;

    private EventBatch(long firstRevision, long lastRevision, Builder built) {
        this.firstRevision = firstRevision;
        this.lastRevision = lastRevision;
        bytes = built.bytes;
        places = built.places;
        revisions = built.revisions;
        size = built.size;
    }

    /// The first revision that this batch covers.
    public long firstRevision() {
        return firstRevision;
    }

    /// The last revision that this batch covers, whether or not it has an event.
    public long lastRevision() {
        return lastRevision;
    }

    /// Number of events.
    public int size() {
        return size;
    }

    /// Copies some events, so that the others can be collected.
    ///
    /// @param events indexes in this batch, ascending
    /// @param from first of `events` to copy
    /// @param to end of `events` to copy, exclusive
    /// @param last the last revision that the copy covers
    EventBatch copy(int[] events, int from, int to, long last) {
        int length = 0;
        for (int i = from; i < to; i++) {
            length += eventBytes(events[i]);
        }
        Builder copy = new Builder(length, to - from);
        for (int i = from; i < to; i++) {
            copy.add(this, events[i]);
        }
        return copy.build(firstRevision, last);
    }

    /// Heap memory that the batch uses, in bytes.
    public long heldBytes() {
        return bytes.length + Integer.BYTES * (long) places.length
                + Long.BYTES * (long) revisions.length;
    }

    /// Revision of an event.
    public long revision(int event) {
        return revisions[event];
    }

    /// Whether the event is a deletion.
    public boolean deleted(int event) {
        return (places[event * WIDTH + KEY_SIZE_AND_MARKS] & DELETED) != 0;
    }

    /// Whether the event creates the key.
    boolean created(int event) {
        return (places[event * WIDTH + KEY_SIZE_AND_MARKS] & CREATED) != 0;
    }

    /// The key of an event.
    public Slice key(int event) {
        int at = event * WIDTH;
        return new Slice(bytes, places[at + KEY],
                places[at + KEY_SIZE_AND_MARKS] >>> MARK_BITS);
    }

    /// Finds the key in a [normalized][KeyValueCodec#normalize] KeyValue, where it is the first
    /// field. There is none in the row that a restore writes to raise the revision.
    static Slice keyOf(Slice row) {
        if (row.length() == 0 || row.array()[row.offset()] != KEY_TAG) {
            return new Slice(row.array(), row.offset(), 0);
        }
        int length = (int) Varints.read(row.array(), row.offset() + 1);
        return new Slice(row.array(), row.offset() + 1 + Varints.size(length), length);
    }

    /// The most bytes that the events of the pending rows from a revision on take. An array that
    /// grew to this size would copy large values several times.
    ///
    /// @param wanted selects the events by their keys
    public static long pendingBytes(KeyReads state, long from, Predicate<Slice> wanted) {
        long[] sum = new long[1];
        state.rows().forEachPending(from, state.revision(),
                (key, row) -> sum[0] += wanted.test(keyOf(row)) ? row.length() + FRAME_BYTES : 0);
        return sum[0];
    }

    /// Index of the first event at that revision or later.
    public int firstAt(long revision) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = low + high >>> 1;
            if (revisions[middle] < revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// Encoded size of an event in bytes.
    int eventBytes(int event) {
        return end(event) - places[event * WIDTH];
    }

    /// Encoded size of an event together with its previous key-value pair, in bytes.
    int eventBytes(int event, int prevBytes) {
        int body = bodyBytes(event) + fieldBytes(prevBytes);
        return 1 + Varints.size(body) + body;
    }

    /// Writes adjacent events.
    void write(OutputStream out, int from, int to) throws IOException {
        int start = places[from * WIDTH];
        out.write(bytes, start, end(to - 1) - start);
    }

    /// Writes an event together with its previous key-value pair.
    void write(OutputStream out, int event, Slice prev) throws IOException {
        byte[] head = new byte[1 + Varints.MAX];
        head[0] = EVENTS_TAG;
        out.write(head, 0, Varints.write(head, 1,
                bodyBytes(event) + (long) fieldBytes(prev.length())));
        out.write(bytes, places[event * WIDTH + BODY], bodyBytes(event));
        head[0] = PREV_KV_TAG;
        out.write(head, 0, Varints.write(head, 1, prev.length()));
        out.write(prev.array(), prev.offset(), prev.length());
    }

    private int bodyBytes(int event) {
        return end(event) - places[event * WIDTH + BODY];
    }

    private int end(int event) {
        return places[(event + 1) * WIDTH];
    }

    private static int fieldBytes(int length) {
        return 1 + Varints.size(length) + length;
    }

    /// Collects the events of a batch, in order. One thread.
    public static final class Builder {

        private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;
        private static final int PLACE_BYTES = WIDTH * Integer.BYTES + Long.BYTES;

        private byte[] bytes;
        private int used;
        private int[] places;
        private long[] revisions;
        private int size;

        /// @param sizeBytes expected size of the events
        /// @param events expected number of events
        public Builder(int sizeBytes, int events) {
            bytes = new byte[Math.max(64, sizeBytes)];
            revisions = new long[Math.max(1, events)];
            places = new int[(revisions.length + 1) * WIDTH];
        }

        /// Size of the events so far in bytes, including their entries in the offset tables.
        public long sizeBytes() {
            return used + (long) size * PLACE_BYTES;
        }

        /// Adds an event.
        ///
        /// @param row the KeyValue, [normalized][KeyValueCodec#normalize]
        public void add(long revision, boolean deleted, Slice row) {
            int kv = row.length() + (deleted ? 1 + Varints.size(revision) : 0);
            int body = (deleted ? 2 : 0) + fieldBytes(kv);
            int at = begin(revision, fieldBytes(body));
            places[at] = used;
            bytes[used++] = EVENTS_TAG;
            used = Varints.write(bytes, used, body);
            places[at + BODY] = used;
            if (deleted) {
                bytes[used++] = TYPE_TAG;
                bytes[used++] = DELETE;
            }
            bytes[used++] = KV_TAG;
            used = Varints.write(bytes, used, kv);
            System.arraycopy(row.array(), row.offset(), bytes, used, row.length());
            locateKey(at, revision, deleted, row.length());
            used += row.length();
            if (deleted) {
                bytes[used++] = MOD_REVISION_TAG;
                used = Varints.write(bytes, used, revision);
            }
            size++;
        }

        /// Adds an event that another batch contains.
        public void add(EventBatch from, int event) {
            int length = from.eventBytes(event);
            int at = begin(from.revisions[event], length);
            int start = from.places[event * WIDTH];
            System.arraycopy(from.bytes, start, bytes, used, length);
            int moved = used - start;
            places[at] = used;
            places[at + BODY] = from.places[event * WIDTH + BODY] + moved;
            places[at + KEY] = from.places[event * WIDTH + KEY] + moved;
            places[at + KEY_SIZE_AND_MARKS] = from.places[event * WIDTH + KEY_SIZE_AND_MARKS];
            used += length;
            size++;
        }

        /// Returns the batch. The builder must not be used afterwards.
        public EventBatch build(long firstRevision, long lastRevision) {
            places[size * WIDTH] = used;
            return new EventBatch(firstRevision, lastRevision, this);
        }

        /// Finds the key in the encoded event, and whether the event creates the key. In the
        /// KeyValue of a put, the create revision follows the key.
        private void locateKey(int at, long revision, boolean deleted, int length) {
            Slice key = keyOf(new Slice(bytes, used, length));
            int end = key.offset() + key.length();
            boolean created = !deleted && end < used + length && bytes[end] == CREATE_REVISION_TAG
                    && Varints.read(bytes, end + 1) == revision;
            places[at + KEY] = key.offset();
            places[at + KEY_SIZE_AND_MARKS] = key.length() << MARK_BITS
                    | (deleted ? DELETED : 0) | (created ? CREATED : 0);
        }

        /// Makes room for events of this size.
        void reserve(int length) {
            if (bytes.length - used < length) {
                bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(used, length),
                        (int) Math.min(MAX_ARRAY_BYTES, bytes.length * 2L)));
            }
        }

        private int begin(long revision, int length) {
            reserve(length);
            if (size == revisions.length) {
                revisions = Arrays.copyOf(revisions, size * 2);
                places = Arrays.copyOf(places, (size * 2 + 1) * WIDTH);
            }
            revisions[size] = revision;
            return size * WIDTH;
        }
    }
}
