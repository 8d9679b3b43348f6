package kv.daemon.rehearsal;

import java.util.ArrayDeque;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;

/// Steps through the rows of a table, with one batch of them in memory. Unlike a scan, it lets one
/// thread read two tables side by side.
final class RowCursor {

    private static final int BATCH_BYTES = 1 << 20;

    private final StorageReads state;
    private final Table table;
    private final RowFilter filter;
    private final ArrayDeque<Row> batch = new ArrayDeque<>();
    private long batchBytes;
    private int scannedCount;
    /// The key with which the next batch begins; null after the last batch.
    private byte[] nextKey = {};

    record Row(byte[] key, byte[] value) {
    }

    interface RowFilter {
        /// @param position the number of rows before this row in its table
        boolean accepts(int position, byte[] value);
    }

    RowCursor(StorageReads state, Table table, RowFilter filter) {
        this.state = state;
        this.table = table;
        this.filter = filter;
    }

    /// The current row; null after the last row.
    Row peek() {
        if (batch.isEmpty() && nextKey != null) {
            byte[] from = nextKey;
            nextKey = null;
            batchBytes = 0;
            state.scan(table, from, null, this::addToBatch);
        }
        return batch.peek();
    }

    /// Returns the row that [#peek()] has returned, and steps to the next row.
    Row take() {
        return batch.remove();
    }

    private boolean addToBatch(byte[] key, byte[] value) {
        if (batchBytes >= BATCH_BYTES) {
            nextKey = key;
            return false;
        }
        if (filter.accepts(scannedCount++, value)) {
            batch.add(new Row(key, value));
            batchBytes += key.length + value.length;
        }
        return true;
    }
}
