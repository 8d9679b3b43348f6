package kv.store.bolt;

import java.util.ArrayList;
import java.util.List;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.store.bolt.EngineLoader.Row;

/// One commit while a database file is loaded into a storage engine. It contains some of the file's
/// rows.
final class LoadBatch implements WriteBatch {

    private final long sequence;
    private final List<Put> rows = new ArrayList<>();
    private final List<Row> deleted = new ArrayList<>();
    private long sizeBytes;
    private long consistentIndex;

    private record Put(Table table, byte[] key, Slice value) {
    }

    LoadBatch(long sequence) {
        this.sequence = sequence;
    }

    void add(Table table, byte[] key, Slice value) {
        rows.add(new Put(table, key, value));
        sizeBytes += key.length + value.length();
    }

    /// Deletes a row, before any is added.
    void delete(Row row) {
        deleted.add(row);
    }

    void reach(long index) {
        consistentIndex = index;
    }

    @Override
    public long sequence() {
        return sequence;
    }

    @Override
    public long consistentIndex() {
        return consistentIndex;
    }

    @Override
    public long sizeBytes() {
        return sizeBytes;
    }

    @Override
    public void forEach(Visitor visitor) {
        for (Row row : deleted) {
            visitor.delete(row.table(), Slice.of(row.key()));
        }
        for (Put row : rows) {
            visitor.put(row.table(), Slice.of(row.key()), row.value());
        }
    }
}
