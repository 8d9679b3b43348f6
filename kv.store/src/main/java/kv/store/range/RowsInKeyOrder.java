package kv.store.range;

import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;

/// Rows in key order. Only the next few keys are kept; later ones are found again in the index. So
/// the memory does not depend on the number of rows.
final class RowsInKeyOrder implements SelectedRows {

    /// Memory for the keys that are kept.
    private static final int AHEAD_BYTES = 96 << 10;

    private final RangeFilter filter;
    private final boolean filtered;
    private final boolean keysOnly;
    private final long limit;
    private final long at;
    private final List<Hit> ahead = new ArrayList<>();
    private int aheadBytes;
    private int place;
    private long left;
    private long sizeBytes;

    RowsInKeyOrder(RangeRequest request, long at) {
        filter = RangeFilter.of(request);
        filtered = RangeFilter.asked(request);
        keysOnly = request.getKeysOnly();
        limit = SelectedRows.limit(request);
        this.at = at;
    }

    @Override
    public void add(Hit hit) {
        if (left == limit) {
            return;
        }
        left++;
        sizeBytes += EncodedRange.fieldBytes(rowBytes(hit));
        if (aheadBytes < AHEAD_BYTES) {
            keep(hit);
        }
    }

    private void keep(Hit hit) {
        ahead.add(hit);
        aheadBytes += hit.key().length + ReadBudget.ROW_OVERHEAD_BYTES;
    }

    @Override
    public long end(KeyReads reads) {
        return sizeBytes;
    }

    @Override
    public boolean nextTakesLong() {
        return filtered && left > ahead.size() - place;
    }

    private int rowBytes(Hit hit) {
        return keysOnly ? hit.sizeWithoutValue() : hit.rowBytes();
    }

    @Override
    public List<Slice> next(KeyReads reads, long maxBytes) {
        List<Slice> rows = new ArrayList<>();
        RowFetch fetch = new RowFetch(reads, sizeBytes, rows::add);
        long bytes = 0;
        while (left > 0) {
            Hit hit = peek(reads);
            boolean first = bytes == 0;
            bytes += Math.max(rowBytes(hit), MIN_ROW_BYTES);
            if (!first && bytes > maxBytes) {
                break;
            }
            if (keysOnly) {
                rows.add(Slice.of(hit.encodeWithoutValue()));
            } else {
                fetch.add(hit);
            }
            place++;
            left--;
        }
        fetch.flush();
        return rows;
    }

    @Override
    public void shrink() {
        if (ahead.size() > 1) {
            boolean pending = place < ahead.size();
            Hit last = ahead.get(pending ? place : place - 1);
            ahead.clear();
            ahead.add(last);
            place = pending ? 0 : 1;
        }
    }

    private Hit peek(KeyReads reads) {
        if (place == ahead.size()) {
            findMore(reads.index().cursor(Interval.after(ahead.getLast().key()), null));
        }
        return ahead.get(place);
    }

    private void findMore(IndexCursor cursor) {
        ahead.clear();
        aheadBytes = 0;
        place = 0;
        while (ahead.size() < left && aheadBytes < AHEAD_BYTES) {
            keep(filter.findAgain(cursor, at));
        }
    }
}
