package kv.daemon.offline;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;

/// The rows of a state, with some rows of the small tables replaced or left out.
///
/// @param rows the stored rows
/// @param replaced for each changed table, the new values by key; an empty value removes the row
record ExportedRows(StorageReads rows, Map<Table, NavigableMap<byte[], byte[]>> replaced)
        implements StorageReads {

    @Override
    public byte[] get(Table table, byte[] key) {
        return replaced.containsKey(table) ? table(table).get(key) : rows.get(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        if (!replaced.containsKey(table)) {
            rows.scan(table, from, to, visitor);
            return;
        }
        NavigableMap<byte[], byte[]> wanted = table(table).tailMap(from, true);
        for (Map.Entry<byte[], byte[]> row
                : (to == null ? wanted : wanted.headMap(to, false)).entrySet()) {
            if (!visitor.row(row.getKey(), row.getValue())) {
                return;
            }
        }
    }

    @Override
    public void scanSizes(Table table, byte[] from, SizeVisitor visitor) {
        if (replaced.containsKey(table)) {
            scan(table, from, null, (key, value) -> visitor.row(key, value.length));
        } else {
            rows.scanSizes(table, from, visitor);
        }
    }

    private NavigableMap<byte[], byte[]> table(Table table) {
        NavigableMap<byte[], byte[]> all = new TreeMap<>(Arrays::compareUnsigned);
        rows.scan(table, new byte[0], null, (key, value) -> {
            all.put(key, value);
            return true;
        });
        all.putAll(replaced.get(table));
        all.values().removeIf(value -> value.length == 0);
        return all;
    }
}
