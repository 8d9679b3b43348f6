package kv.store.range;

import java.util.List;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;

/// The rows of a range response, in its order. They are selected in one pass over the key index,
/// which keeps only what is needed to find them again, and read afterwards, part by part. One
/// thread at a time.
interface SelectedRows {

    /// A smaller row counts as this size for the limit of a part, because reading it takes as long.
    int MIN_ROW_BYTES = 256;

    /// Selects the next key, in key order.
    ///
    /// @throws KvException if the references to the rows exceed the budget
    void add(Hit hit);

    /// Called after the last key.
    ///
    /// @param reads the state from which the keys were selected
    /// @return total size of the response's fields that contain the rows, in bytes
    long end(KeyReads reads);

    /// Whether [#next] will have to examine many more keys than it returns.
    boolean nextTakesLong();

    /// Reads the next rows.
    ///
    /// @param reads any state that still has the revision
    /// @param maxBytes total size at which to stop; there is always at least one row
    /// @return an empty list after the last row
    List<Slice> next(KeyReads reads, long maxBytes);

    /// Drops what was only kept to find the next rows faster.
    default void shrink() {
        // nothing to drop by default
    }

    /// Reads the first rows at once.
    default List<Slice> first(long count, KeyReads reads) {
        List<Slice> rows = next(reads, Long.MAX_VALUE);
        while (rows.size() < count) {
            rows.addAll(next(reads, Long.MAX_VALUE));
        }
        return rows.subList(0, (int) count);
    }

    /// Creates an empty selection.
    ///
    /// @param reads the state from which the keys are selected
    /// @param at the revision of the request
    static SelectedRows of(RangeRequest request, KeyReads reads, long at, ReadBudget budget) {
        return RangeOrder.inKeyOrder(request) ? new RowsInKeyOrder(request, at)
                : new SortedRows(request, reads, at, budget, SortedRows.window(budget));
    }

    /// The maximum number of rows in the response.
    static long limit(RangeRequest request) {
        return request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
    }
}
