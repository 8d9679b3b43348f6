package kv.store.range.sort;

import java.util.Comparator;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeRequest.SortOrder;
import kv.api.pb.etcdserverpb.RangeRequest.SortTarget;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;

/// Finds one window of the sorted rows. Rows that are equal in the sorted field stay in key order,
/// in both directions. Holds references to about twice as many rows as the window has. Confined
/// to one thread.
public sealed interface Sorter permits FieldSorter, ValueSorter {

    /// Maximum size of the rows that are in memory for a sort by value, unless two rows are larger.
    long VALUE_BYTES = 4L << 20;

    /// Adds the next key, in key order.
    ///
    /// @return the size of its row in the response
    int add(Hit hit);

    /// Returns the rows of the window, sorted. Called once, after the last key.
    List<Place> sorted();

    /// Reads stored rows.
    @FunctionalInterface
    interface Rows {

        /// Returns the encoded KeyValue of a revision. May read from disk.
        Slice read(long main, long sub);
    }

    /// Creates a sorter for the order of a request.
    ///
    /// @param size maximum number of rows in the window
    /// @param after the last row of the previous window; null for the first window
    static Sorter of(RangeRequest request, Rows rows, int size, Place after) {
        return request.getSortTarget() == SortTarget.VALUE
                ? new ValueSorter(request, rows, size, after)
                : new FieldSorter(request, size, after);
    }

    /// Reverses an ascending order if the request demands it.
    static <T> Comparator<T> directed(Comparator<T> order, RangeRequest request) {
        return request.getSortOrder() == SortOrder.DESCEND ? order.reversed() : order;
    }
}
