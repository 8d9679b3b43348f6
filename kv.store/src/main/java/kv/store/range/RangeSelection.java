package kv.store.range;

import kv.api.pb.etcdserverpb.RangeRequest;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;

/// What a range request selects, found in the key index. Unless the response is sorted by value, no
/// row is read for it.
///
/// @param rows the rows of the response
/// @param rowCount number of rows in the response
/// @param rowBytes size of the response's fields that contain the rows
/// @param count number of keys in the range, without limit and filters
/// @param more whether the limit excluded keys
/// @param longestKey length of the longest key among the candidates for the rows
/// @param longestRow the same for their rows
record RangeSelection(SelectedRows rows, long rowCount, long rowBytes, long count, boolean more,
        int longestKey, int longestRow) {

    /// Selects the rows of a request that does not only count keys.
    static RangeSelection of(KeyReads reads, RangeRequest request, long at, ReadBudget budget) {
        Interval range = Interval.of(request.getKey(), request.getRangeEnd());
        RangeFilter filter = RangeFilter.of(request);
        long limit = SelectedRows.limit(request);
        boolean early = RangeOrder.keyOrder(request) && !RangeFilter.asked(request);
        SelectedRows rows = SelectedRows.of(request, reads, at, budget);
        long found = 0;
        long kept = 0;
        int longestKey = 0;
        int longestRow = 0;
        IndexCursor cursor = reads.index().cursor(range.from(), range.end());
        while (!(early && kept > limit) && !range.empty() && cursor.next()) {
            reads.requireWanted();
            Hit hit = cursor.at(at);
            found += hit == null ? 0 : 1;
            if (hit != null && filter.keeps(hit)) {
                kept++;
                rows.add(hit);
                longestKey = Math.max(longestKey, hit.key().length);
                longestRow = Math.max(longestRow, hit.rowBytes());
            }
        }
        boolean more = kept > limit;
        long count = early && more ? reads.count(range, at) : found;
        return new RangeSelection(rows, Math.min(kept, limit), rows.end(reads), count, more,
                longestKey, request.getKeysOnly() ? longestKey : longestRow);
    }

    /// Reads all rows.
    ///
    /// @throws kv.api.KvException if they exceed the budget; then none was read
    RangeResult whole(KeyReads reads, ReadBudget budget) {
        budget.take(rowBytes + rowCount * ReadBudget.ROW_OVERHEAD_BYTES);
        return new RangeResult(rows.first(rowCount, reads), count, more, reads.revision());
    }
}
