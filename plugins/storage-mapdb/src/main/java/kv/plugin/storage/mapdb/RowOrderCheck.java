package kv.plugin.storage.mapdb;

import java.util.Arrays;
import java.util.function.LongPredicate;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;

/// Reads the rows of tables, and fails if their keys do not ascend. Used by one thread.
final class RowOrderCheck {

    private static final long REPORT_INTERVAL_BYTES = 8L << 20;

    private final LongPredicate progress;
    private byte[] lastKey;
    private long readBytes;
    private long reportedBytes;
    private boolean shouldContinue = true;

    /// @param progress receives the number of bytes read so far; returns false to end the check
    RowOrderCheck(LongPredicate progress) {
        this.progress = progress;
    }

    /// Checks one table. Returns false if the check was ended early.
    boolean check(StorageReads rows, Table table) {
        lastKey = null;
        rows.scan(table, new byte[0], null, (key, value) -> checkRow(table, key, value));
        return shouldContinue;
    }

    private boolean checkRow(Table table, byte[] key, byte[] value) {
        if (lastKey != null && Arrays.compareUnsigned(lastKey, key) >= 0) {
            throw new DamagedStorage("keys of table " + table + " do not ascend", null);
        }
        lastKey = key;
        readBytes += key.length + value.length;
        if (readBytes - reportedBytes >= REPORT_INTERVAL_BYTES) {
            reportedBytes = readBytes;
            shouldContinue = progress.test(readBytes);
        }
        return shouldContinue;
    }
}
