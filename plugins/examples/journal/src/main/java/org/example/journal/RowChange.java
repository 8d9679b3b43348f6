package org.example.journal;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;

/// A put of one row or a deletion of a range of rows, as the journal file stores it.
///
/// @param put whether the change sets the row `key` to the value `valueOrEnd`, or deletes the rows
///     from `key` to `valueOrEnd`
record RowChange(boolean put, byte[] key, byte[] valueOrEnd) {

    /// Copies the changes of a batch, because the batch only lends its arrays.
    static List<RowChange> of(WriteBatch batch) {
        List<RowChange> changes = new ArrayList<>();
        batch.forEach(new WriteBatch.Visitor() {
            @Override
            public void put(Table table, Slice key, Slice value) {
                changes.add(new RowChange(
                        true, ImmutableRows.key(table, key.toBytes()), value.toBytes()));
            }

            @Override
            public void delete(Table table, Slice key) {
                deleteRange(table, key, Slice.of(Arrays.copyOf(key.toBytes(), key.length() + 1)));
            }

            @Override
            public void deleteRange(Table table, Slice from, Slice to) {
                changes.add(new RowChange(false,
                        ImmutableRows.key(table, from.toBytes()),
                        ImmutableRows.key(table, to.toBytes())));
            }
        });
        return changes;
    }

    static RowChange read(DataInputStream in) throws IOException {
        return new RowChange(in.readBoolean(), in.readNBytes(Math.max(0, in.readInt())),
                in.readNBytes(Math.max(0, in.readInt())));
    }

    void write(DataOutputStream out) throws IOException {
        out.writeBoolean(put);
        out.writeInt(key.length);
        out.write(key);
        out.writeInt(valueOrEnd.length);
        out.write(valueOrEnd);
    }

    /// The number of bytes that [#write] writes.
    long sizeBytes() {
        return 1 + 2L * Integer.BYTES + key.length + valueOrEnd.length;
    }

    ImmutableRows applyTo(ImmutableRows rows) {
        return put ? rows.with(key, valueOrEnd) : rows.without(key, valueOrEnd);
    }
}
