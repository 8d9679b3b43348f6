package kv.store.engine;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;

/// Reads all rows of an engine that is in use, in short steps, so that the engine checks their
/// checksums. The engine's own `verify` cannot pause: it may hold up commits while it runs. One
/// thread at a time.
public final class RowCheck {

    /// What a row costs besides its bytes.
    private static final int ROW_BYTES = 64;

    private final Queue<Table> tables = new ArrayDeque<>(List.of(Table.values()));
    private byte[] next = {};
    private long left;

    /// Reads about this many more bytes.
    ///
    /// @return false when nothing is left
    /// @throws kv.api.spi.storage.StorageException if a row is damaged
    public boolean step(StorageReads engine, int bytes) {
        left = bytes;
        while (left > 0 && !tables.isEmpty()) {
            engine.scanBriefly(tables.peek(), next, null, this::row);
            if (left > 0) {
                tables.remove();
                next = new byte[0];
            }
        }
        return left <= 0;
    }

    private boolean row(byte[] key, int keySize, byte[] value, int valueSize) {
        left -= ROW_BYTES + keySize + valueSize;
        if (left <= 0) {
            next = Arrays.copyOf(key, keySize + 1);
            next[keySize] = 0;
        }
        return left > 0;
    }
}
