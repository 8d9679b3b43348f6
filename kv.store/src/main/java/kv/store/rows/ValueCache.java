package kv.store.rows;

import java.util.Arrays;
import java.util.stream.Stream;
import kv.api.spi.storage.Slice;
import kv.store.schema.BigEndian;
import kv.store.schema.RevisionKey;

/// A cache of encoded KeyValues by revision, of limited size and outside the heap. Rows never
/// change, so entries are never invalidated. Any thread.
///
/// A small part holds the rows that were written or read last. The rest holds only rows that the
/// engine had to read twice, because a read from the engine costs several times as much as one from
/// here, even if the engine has the row in memory. So writes, previous values and single lists
/// neither evict those rows, nor make the cache grow. Both parts are striped by revision.
public final class ValueCache {

    private static final int STRIPES = 16;
    private static final long MAX_RECENT_BYTES = 16 << 20;

    private final long recentBytes;
    private final CacheStripe[] recent = new CacheStripe[STRIPES];
    private final CacheStripe[] reread = new CacheStripe[STRIPES];
    private final RepeatedReads reads;

    /// @param sizeBytes memory for the cached rows; the hash tables take about a tenth of the used
    ///     part in addition, on the heap
    public ValueCache(long sizeBytes) {
        recentBytes = Math.min(sizeBytes, MAX_RECENT_BYTES);
        long rereadBytes = sizeBytes - recentBytes;
        Arrays.setAll(recent, i -> new CacheStripe(recentBytes / STRIPES));
        Arrays.setAll(reread, i -> new CacheStripe(rereadBytes / STRIPES));
        reads = new RepeatedReads(rereadBytes);
    }

    /// The memory that the cache has taken outside the heap so far.
    public long heldBytes() {
        return Stream.of(recent, reread).flatMap(Arrays::stream)
                .mapToLong(CacheStripe::heldBytes).sum();
    }

    /// Returns a copy of the revision's encoded KeyValue; null if it is not cached.
    public byte[] get(long main, long sub) {
        int stripe = stripe(main, sub);
        byte[] row = recent[stripe].get(main, sub);
        return row != null ? row : reread[stripe].get(main, sub);
    }

    /// Whether the revision's encoded KeyValue is cached.
    boolean contains(long main, long sub) {
        int stripe = stripe(main, sub);
        return recent[stripe].contains(main, sub) || reread[stripe].contains(main, sub);
    }

    /// Caches a copy of a revision's encoded KeyValue as a recent one, unless it is too large.
    public void put(long main, long sub, byte[] from, int offset, int length) {
        recent[stripe(main, sub)].put(main, sub, new Slice(from, offset, length));
    }

    /// Caches a copy of a row that was read from the engine.
    ///
    /// @param allBytes size of all rows that the caller reads; 0 if it is not known. If they do not
    ///     fit among the recent rows, they would replace all of these, and then each other
    void putRead(long main, long sub, Slice row, long allBytes) {
        if (reads.isRepeated(main, sub, row.length())) {
            reread[stripe(main, sub)].put(main, sub, row);
        } else if (allBytes <= recentBytes) {
            recent[stripe(main, sub)].put(main, sub, row);
        }
    }

    /// Removes a revision that was compacted from the cache.
    public void remove(long main, long sub) {
        int stripe = stripe(main, sub);
        recent[stripe].remove(main, sub);
        reread[stripe].remove(main, sub);
    }

    /// Caches a copy of a row, except a tombstone, which is never read again.
    void put(Slice key, Slice value) {
        if (key.length() == RevisionKey.SIZE) {
            put(BigEndian.get(key.array(), key.offset()),
                    BigEndian.get(key.array(), key.offset() + 9),
                    value.array(), value.offset(), value.length());
        }
    }

    private static int stripe(long main, long sub) {
        return (int) (main + sub) & STRIPES - 1;
    }
}
