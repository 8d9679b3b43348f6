package kv.plugin.storage.mapdb;

import java.util.Arrays;
import java.util.function.LongPredicate;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;

/// Reads the rows of tables, and fails if their keys do not ascend. Used by one thread.
final class RowCheck {

    private static final long STEP_BYTES = 8L << 20;

    private final LongPredicate step;
    private byte[] last;
    private long bytes;
    private long reported;
    private boolean wanted = true;

    /// @param step receives the number of bytes read so far; returns false to end the check
    RowCheck(LongPredicate step) {
        this.step = step;
    }

    /// Checks one table. Returns false if the check was ended early.
    boolean check(StorageReads rows, Table table) {
        last = null;
        rows.scan(table, new byte[0], null, (key, value) -> row(table, key, value));
        return wanted;
    }

    private boolean row(Table table, byte[] key, byte[] value) {
        if (last != null && Arrays.compareUnsigned(last, key) >= 0) {
            throw new DamagedStorage("keys of table " + table + " do not ascend", null);
        }
        last = key;
        bytes += key.length + value.length;
        if (bytes - reported >= STEP_BYTES) {
            reported = bytes;
            wanted = step.test(bytes);
        }
        return wanted;
    }
}
