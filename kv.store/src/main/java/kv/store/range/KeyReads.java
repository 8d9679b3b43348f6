package kv.store.range;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.index.IndexRoot;
import kv.store.rows.RowSource;

/// Reads one state of the store; used by published views and by the entry being applied. Any
/// thread.
///
/// The state does not change, except that compaction removes history below the floor of `pins`. So
/// a caller either pins the revision that it reads, or checks afterwards that the floor has not
/// passed it.
///
/// @param index the key index of the state
/// @param revision the newest revision of the state
/// @param compactRevision the revision below which nothing may be read; -1 if there was no
///     compaction
/// @param rows finds the rows with the values
/// @param pins keeps compaction from removing history that is being read
/// @param responses the memory of all responses of the member
/// @param givenUp whether nobody waits for the result any longer
public record KeyReads(IndexRoot index, long revision, long compactRevision, RowSource rows,
        Pins pins, MemoryBudget responses, BooleanSupplier givenUp) {

    /// Maximum number of keys in a response that is produced on an event loop.
    private static final int LOOP_KEYS = 64;
    private static final int LOOP_BYTES = 64 << 10;
    /// Maximum number of index entries examined on an event loop. Deleted keys are still in the
    /// index, so this can exceed the number of keys found.
    private static final int LOOP_STEPS = 1024;

    /// Creates reads that are never given up.
    public KeyReads(IndexRoot index, long revision, long compactRevision, RowSource rows,
            Pins pins, MemoryBudget responses) {
        this(index, revision, compactRevision, rows, pins, responses, () -> false);
    }

    /// Called for each key or batch of rows of a read that may take long.
    ///
    /// @throws KvException if the member stops, or the read was given up
    public void requireWanted() {
        pins.requireRunning();
        if (givenUp.getAsBoolean()) {
            throw new KvException(ErrorCode.CANCELED);
        }
    }

    /// Returns the revision that a request reads. If the request contains zero or less, this is the
    /// newest one.
    ///
    /// @throws KvException if the revision does not exist yet or was compacted
    public long resolve(long requested) {
        if (requested > revision) {
            throw new KvException(ErrorCode.FUTURE_REVISION);
        }
        if (requested <= 0) {
            return revision;
        }
        if (requested < compactRevision) {
            throw new KvException(ErrorCode.COMPACTED);
        }
        return requested;
    }

    /// Finds a key at the newest revision; null if it does not exist.
    public Hit find(byte[] key) {
        return find(key, revision);
    }

    /// Finds a key at a revision; null if it does not exist there.
    public Hit find(byte[] key, long at) {
        return index.find(key, at);
    }

    /// The keys of a range at a revision, in key order, at most `max`.
    public List<Hit> collect(Interval range, long at, long max) {
        if (range.single()) {
            Hit hit = find(range.from(), at);
            return hit == null ? List.of() : List.of(hit);
        }
        List<Hit> hits = new ArrayList<>();
        if (range.empty()) {
            return hits;
        }
        IndexCursor cursor = index.cursor(range.from(), range.to());
        while (hits.size() < max && cursor.next()) {
            requireWanted();
            Hit hit = cursor.at(at);
            if (hit != null) {
                hits.add(hit);
            }
        }
        return hits;
    }

    /// Tests the keys of a range at the newest revision one at a time, until one fails.
    public boolean allMatch(Interval range, Predicate<Hit> test) {
        if (range.single()) {
            Hit hit = find(range.from());
            return hit == null || test.test(hit);
        }
        IndexCursor cursor = index.cursor(range.from(), range.to());
        while (!range.empty() && cursor.next()) {
            requireWanted();
            Hit hit = cursor.at(revision);
            if (hit != null && !test.test(hit)) {
                return false;
            }
        }
        return true;
    }

    /// Number of keys in a range at a revision. Fast for the newest revision.
    public long count(Interval range, long at) {
        if (range.single()) {
            return find(range.from(), at) == null ? 0 : 1;
        }
        if (range.empty()) {
            return 0;
        }
        if (at == revision) {
            return index.count(range.from(), range.to(), revision);
        }
        long count = 0;
        IndexCursor cursor = index.cursor(range.from(), range.to());
        while (cursor.next()) {
            requireWanted();
            count += cursor.existsAt(at) ? 1 : 0;
        }
        return count;
    }

    /// The encoded KeyValue of a version that was found in the index. May read from disk.
    ///
    /// @throws KvException if the version was compacted in the meantime, or the member stops
    public Slice row(Hit hit) {
        return row(hit.main(), hit.sub());
    }

    Slice row(long main, long sub) {
        requireWanted();
        return requireFound(rows.find(main, sub), main, sub);
    }

    Slice requireFound(Slice row, long main, long sub) {
        if (row != null) {
            return row;
        }
        if (pins.floor() > compactRevision) {
            throw new KvException(ErrorCode.COMPACTED);
        }
        throw InconsistentStore.missingRow(main, sub);
    }

    /// Returns the newest state, with a revision pinned in it. The caller must unpin it.
    ///
    /// @throws KvException if the history of the revision is removed
    public static KeyReads pinned(Supplier<KeyReads> newest, long at) {
        KeyReads reads = newest.get();
        while (!reads.pins.pin(at)) {
            if (!reads.pins.retired()) {
                throw new KvException(ErrorCode.COMPACTED);
            }
            reads = newest.get(); // a snapshot has just replaced the state
        }
        return reads;
    }

    /// Whether the pairs of a range take more than `maxBytes` in a response. Reads only the index.
    public boolean exceeds(Interval range, long at, long maxBytes) {
        long bytes = 0;
        IndexCursor cursor = index.cursor(range.from(), range.end());
        while (bytes <= maxBytes && !range.empty() && cursor.next()) {
            Hit hit = cursor.at(at);
            bytes += hit == null ? 0 : EncodedRange.fieldBytes(hit.rowBytes());
        }
        return bytes > maxBytes;
    }

    /// Estimates the size of a range by the number of keys in the newest state. Fast.
    public RangeSize size(RangeRequest request) {
        Interval range = Interval.of(request.getKey(), request.getRangeEnd());
        if (range.single() || range.empty()) {
            return RangeSize.SMALL;
        }
        RangeSize size = RangeSize.of(visitedKeyCount(request));
        return request.getRevision() > 0 ? size.or(RangeSize.LARGE) : size;
    }

    /// Estimates how many keys a range request visits. Fast.
    long visitedKeyCount(RangeRequest request) {
        long keys = rangeKeyCount(request.getKey(), request.getRangeEnd());
        // At an older revision, the keys beyond the limit are visited too, to count them.
        boolean limited = request.getLimit() > 0 && request.getRevision() <= 0
                && RangeOrder.keyOrder(request) && !RangeFilter.asked(request);
        return limited ? Math.min(keys, request.getLimit()) : keys;
    }

    /// The number of keys in a range in the newest state; 0 for a single key. Fast.
    long rangeKeyCount(ByteString key, ByteString rangeEnd) {
        return rangeEnd.isEmpty() ? 0 : count(Interval.of(key, rangeEnd), revision);
    }

    /// Executes a range request with all its options, at a revision from [#resolve]. May read from
    /// disk.
    ///
    /// @throws KvException if the rows exceed the budget
    public RangeResult range(RangeRequest request, long at, ReadBudget budget) {
        Interval range = Interval.of(request.getKey(), request.getRangeEnd());
        if (request.getCountOnly()) {
            return new RangeResult(List.of(), count(range, at), false, revision);
        }
        if (range.single() && !request.getKeysOnly() && !RangeFilter.asked(request)) {
            return one(find(range.from(), at), budget);
        }
        return RangeSelection.of(this, request, at, budget).whole(this, budget);
    }

    /// Reads a single key, the most frequent request, without a cursor.
    private RangeResult one(Hit hit, ReadBudget budget) {
        if (hit == null) {
            return new RangeResult(List.of(), 0, false, revision);
        }
        budget.take(hit.rowBytes() + ReadBudget.ROW_OVERHEAD_BYTES);
        return new RangeResult(List.of(row(hit)), 1, false, revision);
    }

    /// Like [#range], but a large response is read later, in parts.
    ///
    /// @param newest returns the newest state, from which the parts are read
    /// @param wholeBytes maximum size of rows that are read at once
    public RangeAnswer answer(RangeRequest request, long at, Supplier<KeyReads> newest,
            long wholeBytes, ReadBudget budget) {
        if (request.getCountOnly() || request.getRangeEnd().isEmpty()) {
            Hit hit = request.getCountOnly() ? null : find(request.getKey().toByteArray(), at);
            budget.takeUncapped(hit == null ? 0 : sizeInResponse(hit, request));
            return range(request, at, ReadBudget.UNLIMITED);
        }
        RangeParts parts = parts(request, at, newest, budget);
        boolean sent = false;
        try {
            if (parts.rowBytes() <= wholeBytes) {
                budget.takeUncapped(
                        parts.rowBytes() + parts.rowCount() * ReadBudget.ROW_OVERHEAD_BYTES);
                return parts.whole(this, ReadBudget.UNLIMITED);
            }
            parts.outlive(budget, responses.scarce());
            sent = true;
            return parts;
        } finally {
            if (!sent) {
                parts.close();
            }
        }
    }

    static int sizeInResponse(Hit hit, RangeRequest request) {
        return request.getKeysOnly() ? hit.sizeWithoutValue() : hit.rowBytes();
    }

    /// Selects the rows of a range request, to be read in parts.
    ///
    /// @param newest returns the newest state, from which the parts are read
    /// @param budget counts the references to sorted rows
    public RangeParts parts(
            RangeRequest request, long at, Supplier<KeyReads> newest, ReadBudget budget) {
        return new RangeParts(newest, this, RangeSelection.of(this, request, at, budget), at);
    }

    /// Executes a small range request in key order without reading from disk.
    ///
    /// @return null if the range is too large or needs the disk
    public RangeResult rangeWithoutWaiting(RangeRequest request, long at) {
        if (RangeFilter.asked(request) || !RangeOrder.inKeyOrder(request)) {
            return null;
        }
        Interval range = Interval.of(request.getKey(), request.getRangeEnd());
        if (range.single() && !request.getCountOnly()) {
            return oneWithoutWaiting(range.from(), at, request.getKeysOnly());
        }
        if (!range.single() && at != revision) {
            return null;
        }
        long count = count(range, at);
        if (request.getCountOnly()) {
            return new RangeResult(List.of(), count, false, revision);
        }
        long size = request.getLimit() > 0 ? Math.min(count, request.getLimit()) : count;
        if (size > LOOP_KEYS) {
            return null;
        }
        List<Hit> hits = collectFew(range, at, (int) size);
        if (hits == null) {
            return null;
        }
        List<Slice> kvs = request.getKeysOnly()
                ? hits.stream().map(hit -> Slice.of(hit.encodeWithoutValue())).toList()
                : fetchWithoutWaiting(hits);
        return kvs == null ? null : new RangeResult(kvs, count, count > size, revision);
    }

    /// Collects the first keys of a range. Returns null if too many index entries would have to be
    /// examined, or if the keys are too long.
    private List<Hit> collectFew(Interval range, long at, int size) {
        List<Hit> hits = new ArrayList<>(size);
        if (size == 0) {
            return hits;
        }
        IndexCursor cursor = index.cursor(range.from(), range.to());
        int keyBytes = 0;
        for (int step = 0; step < LOOP_STEPS; step++) {
            if (!cursor.next()) {
                return hits;
            }
            Hit hit = cursor.at(at);
            if (hit != null) {
                hits.add(hit);
                keyBytes += hit.key().length;
            }
            if (keyBytes > LOOP_BYTES) {
                return null;
            }
            if (hits.size() == size) {
                return hits;
            }
        }
        return null;
    }

    private RangeResult oneWithoutWaiting(byte[] key, long at, boolean keysOnly) {
        Hit hit = find(key, at);
        if (hit == null) {
            return new RangeResult(List.of(), 0, false, revision);
        }
        if ((keysOnly ? key.length : hit.rowBytes()) > LOOP_BYTES) {
            return null;
        }
        Slice kv = keysOnly ? Slice.of(hit.encodeWithoutValue())
                : rows.findWithoutWaiting(hit.main(), hit.sub());
        return kv == null ? null : new RangeResult(List.of(kv), 1, false, revision);
    }

    private List<Slice> fetchWithoutWaiting(List<Hit> hits) {
        List<Slice> kvs = new ArrayList<>(hits.size());
        int bytes = 0;
        for (Hit hit : hits) {
            bytes += hit.rowBytes();
            Slice kv = bytes > LOOP_BYTES ? null : rows.findWithoutWaiting(hit.main(), hit.sub());
            if (kv == null) {
                return null;
            }
            kvs.add(kv);
        }
        return kvs;
    }

    /// Reads versions that were found in the index, with their values. May read from disk.
    ///
    /// @throws KvException if the rows exceed the budget
    public List<KeyValue> pairs(List<Hit> hits, ReadBudget budget) {
        for (Hit hit : hits) {
            budget.take(hit.rowBytes() + ReadBudget.ROW_OVERHEAD_BYTES);
        }
        List<KeyValue> pairs = new ArrayList<>(hits.size());
        RowFetch fetch = new RowFetch(this, 0, row -> pairs.add(RangeResult.message(row)));
        hits.forEach(fetch::add);
        fetch.flush();
        return pairs;
    }

    /// Reads the value and the lease of a version that was found in the index. May read from disk.
    public ReadHit read(Hit hit) {
        return ReadHit.of(hit, row(hit));
    }
}
