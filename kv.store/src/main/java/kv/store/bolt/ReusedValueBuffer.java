package kv.store.bolt;

import java.util.ArrayList;
import java.util.List;
import kv.api.spi.storage.Slice;

/// Holds the values of one [LoadBatch] in chunks that the next batch uses again. Used by one
/// thread.
///
/// A batch outlives several garbage collections. If it kept an array for each value, the collector
/// would copy the whole state into the old generation, and mark the heap again and again.
final class ReusedValueBuffer {

    /// Less than half of G1's smallest region. A larger array would take whole regions.
    static final int CHUNK_BYTES = 500 << 10;
    /// A larger value has its own array, so that at most an eighth of a chunk stays unused.
    static final int MAX_COPIED_BYTES = CHUNK_BYTES / 8;

    private final List<byte[]> chunks = new ArrayList<>();
    private int chunkIndex;
    private int usedBytes;

    /// Returns the bytes of a value, which stay valid until [#clear()].
    Slice copy(Slice value) {
        if (value.length() > MAX_COPIED_BYTES) {
            return value.length() == value.array().length ? value : Slice.of(value.toBytes());
        }
        if (usedBytes + value.length() > CHUNK_BYTES) {
            chunkIndex++;
            usedBytes = 0;
        }
        if (chunkIndex == chunks.size()) {
            chunks.add(new byte[CHUNK_BYTES]);
        }
        var copy = new Slice(chunks.get(chunkIndex), usedBytes, value.length());
        System.arraycopy(value.array(), value.offset(), copy.array(), usedBytes, value.length());
        usedBytes += value.length();
        return copy;
    }

    /// Lets the following values overwrite the earlier ones.
    void clear() {
        chunkIndex = 0;
        usedBytes = 0;
    }
}
