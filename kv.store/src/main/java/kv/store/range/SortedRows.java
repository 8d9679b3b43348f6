package kv.store.range;

import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest.SortTarget;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.range.sort.Place;
import kv.store.range.sort.Sorter;
import kv.store.schema.KeyValueCodec;

/// Rows in an order other than that of their keys. Only the references of one window of rows are
/// kept, so the memory does not depend on the number of rows. Each further window costs another
/// pass over the selected keys.
final class SortedRows implements SelectedRows {

    private final RangeRequest request;
    private final long at;
    private final ReadBudget budget;
    private final int windowSize;
    /// Sorts the first window; null afterwards, because it holds a state of the store.
    private Sorter sorter;
    private byte[] firstKey;
    private long selected;
    private long selectedBytes;
    private long valueBytes;
    private List<Place> window;
    private int next;
    private long left;

    /// @param at the revision of the request
    /// @param maxWindow maximum number of rows in a window
    SortedRows(RangeRequest request, KeyReads reads, long at, ReadBudget budget, int maxWindow) {
        this.request = request;
        this.at = at;
        this.budget = budget;
        windowSize = (int) Math.min(maxWindow, SelectedRows.limit(request));
        sorter = Sorter.of(request, reads::row, windowSize, null);
    }

    /// Number of rows in a window. More memory holds more keys, so the window grows with it, to
    /// limit the number of passes.
    static int window(ReadBudget budget) {
        return Math.clamp(budget.maxBytes() >> 9, 1, 1 << 22);
    }

    @Override
    public void add(Hit hit) {
        if (selected++ == 0) {
            firstKey = hit.key();
        }
        if (selected <= 2L * windowSize) {
            budget.take(Place.HEAP_BYTES);
        }
        if (byValue() && valueBytes < Sorter.VALUE_BYTES) {
            valueBytes += hit.rowBytes();
            budget.take(hit.rowBytes());
        }
        selectedBytes += EncodedRange.fieldBytes(sorter.add(hit));
    }

    private boolean byValue() {
        return request.getSortTarget() == SortTarget.VALUE;
    }

    @Override
    public long end(KeyReads reads) {
        window = sorter.sorted();
        sorter = null;
        left = Math.min(selected, SelectedRows.limit(request));
        return left == selected ? selectedBytes : bytesUpToLimit(reads);
    }

    private long bytesUpToLimit(KeyReads reads) {
        List<Place> places = window;
        long bytes = 0;
        for (long row = 0; row < left; row++) {
            int inWindow = (int) (row % windowSize);
            if (row > 0 && inWindow == 0) {
                places = windowAfter(places.getLast(), reads);
            }
            bytes += EncodedRange.fieldBytes(places.get(inWindow).sizeBytes());
        }
        return bytes;
    }

    /// Finds the selected keys again, and sorts the rows that follow `last`.
    private List<Place> windowAfter(Place last, KeyReads reads) {
        Sorter following = Sorter.of(request, reads::row, windowSize, last);
        RangeFilter filter = RangeFilter.of(request);
        IndexCursor cursor = reads.index().cursor(firstKey, null);
        for (long i = 0; i < selected; i++) {
            reads.requireWanted();
            following.add(filter.findAgain(cursor, at));
        }
        return following.sorted();
    }

    @Override
    public boolean nextTakesLong() {
        return next == window.size();
    }

    @Override
    public List<Slice> next(KeyReads reads, long maxBytes) {
        if (left > 0 && next == window.size()) {
            Place last = window.getLast();
            window = List.of(); // frees the memory for the next one
            window = windowAfter(last, reads);
            next = 0;
        }
        List<Slice> rows = new ArrayList<>();
        RowFetch fetch = new RowFetch(reads, 0, rows::add);
        long bytes = 0;
        while (left > 0 && next < window.size()) {
            Place place = window.get(next);
            boolean first = bytes == 0;
            bytes += Math.max(place.sizeBytes(), MIN_ROW_BYTES);
            if (!first && bytes > maxBytes) {
                break;
            }
            if (request.getKeysOnly()) {
                rows.add(readWithoutValue(reads, place));
            } else {
                fetch.add(place.main(), place.sub(), place.sizeBytes());
            }
            next++;
            left--;
        }
        fetch.flush();
        return rows;
    }

    /// Not in a batch, because the size of the row with its value is not known.
    private Slice readWithoutValue(KeyReads reads, Place place) {
        Slice row = reads.row(place.main(), place.sub());
        KeyValueCodec.Fields fields =
                KeyValueCodec.readStored(row.array(), row.offset(), row.length());
        return Slice.of(reads.find(fields.key(), at).encodeWithoutValue());
    }
}
