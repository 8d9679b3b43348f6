package kv.store.range;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;
import kv.store.schema.RevisionKey;

/// Reads the rows of a response in batches, so that the engine can wait for several at once. They
/// reach the consumer in the order in which they were added. One thread.
final class RowFetch {

    /// A batch is small, because a stop of the member waits for it.
    private static final int BATCH_ROWS = 256;
    private static final int BATCH_BYTES = 1 << 20;

    private final KeyReads reads;
    private final long responseBytes;
    private final Consumer<Slice> consumer;
    private final List<byte[]> rowKeys = new ArrayList<>();
    private long batchBytes;

    /// @param responseBytes size of the whole response; 0 if it is not known
    RowFetch(KeyReads reads, long responseBytes, Consumer<Slice> consumer) {
        this.reads = reads;
        this.responseBytes = responseBytes;
        this.consumer = consumer;
    }

    void add(Hit hit) {
        add(hit.main(), hit.sub(), hit.rowBytes());
    }

    void add(long main, long sub, int rowBytes) {
        rowKeys.add(RevisionKey.of(main, sub));
        batchBytes += rowBytes;
        if (rowKeys.size() == BATCH_ROWS || batchBytes >= BATCH_BYTES) {
            flush();
        }
    }

    /// Reads the rows that are not read yet. Must be called after the last one was added.
    ///
    /// @throws kv.api.KvException if one was compacted in the meantime, or the member stops
    void flush() {
        if (rowKeys.isEmpty()) {
            return;
        }
        reads.requireWanted();
        Slice[] rows = reads.rows().findAll(rowKeys, responseBytes);
        for (int i = 0; i < rows.length; i++) {
            byte[] key = rowKeys.get(i);
            consumer.accept(
                    reads.requireFound(rows[i], RevisionKey.main(key), RevisionKey.sub(key)));
        }
        rowKeys.clear();
        batchBytes = 0;
    }
}
