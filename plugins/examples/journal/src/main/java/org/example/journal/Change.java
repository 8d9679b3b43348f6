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
record Change(boolean put, byte[] key, byte[] other) {

    /// Copies the changes of a batch, because the batch only lends its arrays.
    static List<Change> of(WriteBatch batch) {
        List<Change> changes = new ArrayList<>();
        batch.forEach(new WriteBatch.Visitor() {
            @Override
            public void put(Table table, Slice key, Slice value) {
                changes.add(new Change(true, Rows.key(table, key.toBytes()), value.toBytes()));
            }

            @Override
            public void delete(Table table, Slice key) {
                deleteRange(table, key, Slice.of(Arrays.copyOf(key.toBytes(), key.length() + 1)));
            }

            @Override
            public void deleteRange(Table table, Slice from, Slice to) {
                changes.add(new Change(false,
                        Rows.key(table, from.toBytes()), Rows.key(table, to.toBytes())));
            }
        });
        return changes;
    }

    static Change read(DataInputStream in) throws IOException {
        return new Change(in.readBoolean(), in.readNBytes(Math.max(0, in.readInt())),
                in.readNBytes(Math.max(0, in.readInt())));
    }

    void write(DataOutputStream out) throws IOException {
        out.writeBoolean(put);
        out.writeInt(key.length);
        out.write(key);
        out.writeInt(other.length);
        out.write(other);
    }

    /// The number of bytes that [#write] writes.
    long size() {
        return 1 + 2L * Integer.BYTES + key.length + other.length;
    }

    Rows applyTo(Rows rows) {
        return put ? rows.with(key, other) : rows.without(key, other);
    }
}
