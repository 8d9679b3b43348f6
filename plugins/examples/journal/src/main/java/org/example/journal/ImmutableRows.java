package org.example.journal;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import org.pcollections.TreePMap;

/// The rows of all tables. Immutable: a change returns new rows that share most of their memory
/// with the old ones, so snapshots cost nothing and readers need no lock.
///
/// @param map the rows by [#key]
/// @param bytes the size of all keys and values
record ImmutableRows(TreePMap<byte[], byte[]> map, long bytes) implements StorageReads {

    static final ImmutableRows NONE = new ImmutableRows(TreePMap.empty(Arrays::compareUnsigned), 0);

    /// A row's key in the map and in the file: the name of its table, a zero, and its own key.
    static byte[] key(Table table, byte[] key) {
        ByteBuffer whole = ByteBuffer.allocate(table.bucket().length() + 1 + key.length);
        table.bucket().chars().forEach(letter -> whole.put((byte) letter));
        return whole.put((byte) 0).put(key).array();
    }

    ImmutableRows with(byte[] key, byte[] value) {
        byte[] old = map.get(key);
        return new ImmutableRows(map.plus(key, value),
                bytes + value.length + (old == null ? key.length : -old.length));
    }

    ImmutableRows without(byte[] from, byte[] to) {
        ImmutableRows rest = this;
        for (Map.Entry<byte[], byte[]> row : range(from, to).entrySet()) {
            rest = new ImmutableRows(rest.map.minus(row.getKey()),
                    rest.bytes - row.getKey().length - row.getValue().length);
        }
        return rest;
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        byte[] value = map.get(key(table, key));
        return value == null ? null : value.clone();
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        byte[] tableEnd = key(table, new byte[0]);
        tableEnd[tableEnd.length - 1]++;
        for (Map.Entry<byte[], byte[]> row :
                range(key(table, from), to == null ? tableEnd : key(table, to)).entrySet()) {
            byte[] key = Arrays.copyOfRange(row.getKey(), tableEnd.length, row.getKey().length);
            if (!visitor.row(key, row.getValue().clone())) {
                return;
            }
        }
    }

    private Map<byte[], byte[]> range(byte[] from, byte[] to) {
        return Arrays.compareUnsigned(from, to) < 0 ? map.subMap(from, to) : Map.of();
    }
}
