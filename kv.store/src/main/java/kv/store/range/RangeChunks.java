package kv.store.range;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;

/// Reads a range in several chunks. One thread at a time. Nothing is held between chunks, so a slow
/// receiver neither takes memory nor delays compaction; if the revision is compacted meanwhile, the
/// stream ends with the error `compacted`.
///
/// Together the chunks are the response of a plain range request. Only the last has `more` and
/// `count`. The first has at most ten keys. The number of keys doubles after a chunk smaller than
/// half of the request size limit, and halves after one larger than twice the limit. A chunk in key
/// order ends early at four times the limit, so that large values do not fill the heap. A request
/// with a negative limit gets a single chunk, as in etcd. That one, and a chunk in another order,
/// fails if it exceeds a [ReadBudget]. If the request has a sort target but no order, the keys are
/// sorted within each chunk.
public final class RangeChunks {

    /// Before so much is read, a few large values may make a small list look large.
    static final long TRUSTED_BYTES = 4L << 20;
    private static final int FIRST_KEYS = 10;
    private static final long ALL_KEYS = Long.MAX_VALUE - 1;
    /// Size at which a chunk ends early, as a multiple of the request size limit.
    private static final long LONGEST_PIECE = 4;

    private final Supplier<KeyReads> newest;
    private final RangeRequest request;
    private final Interval range;
    private final long at;
    private final long revision;
    /// Number of keys in the range; -1 if the request has no limit, so that the keys are counted
    /// while they are read.
    private final long count;
    private final int maxBytes;
    private byte[] next;
    private long delivered;
    private long keys;
    private long readBytes;
    private boolean done;

    /// @param reads the state to read
    /// @param newest returns the newest state, from which the chunks are read
    /// @param maxBytes the request size limit
    /// @throws KvException if the request's revision is compacted or in the future
    public RangeChunks(
            KeyReads reads, Supplier<KeyReads> newest, RangeRequest request, int maxBytes) {
        this.newest = newest;
        this.request = request;
        this.maxBytes = maxBytes;
        range = Interval.of(request.getKey(), request.getRangeEnd());
        at = reads.resolve(request.getRevision());
        revision = reads.revision();
        count = request.getLimit() > 0 || request.getCountOnly() ? reads.count(range, at) : -1;
        next = range.from();
        keys = request.getLimit() < 0 ? ALL_KEYS : FIRST_KEYS;
    }

    /// Whether the last chunk was returned.
    public boolean done() {
        return done;
    }

    /// Reads the next chunk. May read from disk.
    ///
    /// @param roomBytes size at which the chunk should end, because there is no room for more
    /// @throws KvException if the revision was compacted, or the chunk exceeds the budget
    public RangeResult next(long roomBytes, ReadBudget budget) {
        KeyReads reads = KeyReads.pinned(newest, at);
        try {
            if (reads.compactRevision() > at) {
                throw new KvException(ErrorCode.COMPACTED);
            }
            return piece(reads, roomBytes, budget);
        } finally {
            reads.pins().unpin(at);
        }
    }

    private RangeResult piece(KeyReads reads, long roomBytes, ReadBudget budget) {
        if (request.getCountOnly()) {
            done = true;
            return new RangeResult(List.of(), count, false, revision);
        }
        long left = request.getLimit() > 0 ? request.getLimit() - delivered : Long.MAX_VALUE;
        long wanted = Math.min(keys, left);
        long endBytes = mayEndEarly()
                ? Math.min(roomBytes, LONGEST_PIECE * maxBytes) : Long.MAX_VALUE;
        List<Hit> hits = new ArrayList<>();
        boolean beyond = collect(reads, hits, wanted, endBytes, budget);
        List<Hit> taken = beyond ? hits.subList(0, hits.size() - 1) : hits;
        boolean last = !beyond || taken.size() == left;
        List<Slice> kvs = rows(reads, last && !mayEndEarly() ? hits : taken, taken.size(), budget);
        done = last;
        delivered += taken.size();
        if (done) {
            return new RangeResult(kvs, count < 0 ? delivered : count, beyond, revision);
        }
        next = Interval.after(taken.getLast().key());
        adapt(kvs);
        return new RangeResult(kvs, 0, false, revision);
    }

    /// Finds the keys of a chunk and the one after them, and counts the memory for both.
    ///
    /// @param endBytes size at which the chunk ends early
    /// @return whether there is a key after the chunk
    private boolean collect(
            KeyReads reads, List<Hit> hits, long wanted, long endBytes, ReadBudget budget) {
        IndexCursor cursor = reads.index().cursor(next, range.end());
        long bytes = 0;
        while (!range.empty() && cursor.next()) {
            reads.requireWanted();
            Hit hit = cursor.at(at);
            if (hit == null) {
                continue;
            }
            hits.add(hit);
            if (hits.size() > wanted || hits.size() > 1 && bytes >= endBytes) {
                return true;
            }
            int rowBytes = KeyReads.sizeInResponse(hit, request);
            long heapBytes = rowBytes + hit.key().length + 2L * ReadBudget.ROW_OVERHEAD_BYTES;
            bytes += rowBytes;
            if (mayEndEarly()) {
                budget.takeUncapped(heapBytes);
            } else {
                budget.take(heapBytes);
            }
        }
        return false;
    }

    /// The rows of the first `size` keys in the order of the request.
    private List<Slice> rows(KeyReads reads, List<Hit> hits, int size, ReadBudget budget) {
        if (RangeOrder.inKeyOrder(request)) {
            return inKeyOrder(reads, hits.subList(0, size));
        }
        SelectedRows rows = SelectedRows.of(request, reads, at, budget);
        hits.forEach(rows::add);
        rows.end(reads);
        return rows.first(size, reads);
    }

    private List<Slice> inKeyOrder(KeyReads reads, List<Hit> hits) {
        if (request.getKeysOnly()) {
            return hits.stream().map(hit -> Slice.of(hit.encodeWithoutValue())).toList();
        }
        // An estimate of the whole response, so that a large one passes by the cache.
        long allKeys = Math.min(SelectedRows.limit(request), reads.count(range, reads.revision()));
        long meanBytes = (long) hits.stream().mapToInt(Hit::rowBytes).average().orElse(0);
        List<Slice> rows = new ArrayList<>(hits.size());
        RowFetch fetch = new RowFetch(reads, allKeys * meanBytes, rows::add);
        hits.forEach(fetch::add);
        fetch.flush();
        readBytes += hits.size() * meanBytes;
        if (readBytes >= TRUSTED_BYTES) {
            reads.rows().engine().readAhead(allKeys * meanBytes);
        }
        return rows;
    }

    private boolean mayEndEarly() {
        return request.getLimit() >= 0 && RangeOrder.inKeyOrder(request);
    }

    private void adapt(List<Slice> kvs) {
        long bytes = 0;
        for (Slice kv : kvs) {
            bytes += kv.length();
        }
        if (bytes < maxBytes / 2) {
            // A chunk that has ended early for lack of room must not double the number without end.
            keys = Math.max(keys, 2L * kvs.size());
        } else if (bytes > 2L * maxBytes) {
            keys = Math.max(1, keys / 2);
        }
    }
}
