package kv.store.rows;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;

/// The content of the small tables (all except `key` and `lease`) after a certain log entry.
/// Immutable; a change copies one table, because members, alarms and users are read often and
/// rarely change.
///
/// In `meta`, only rows that are changed through the store (configuration, storage version) are
/// current. Rows that engine commits write themselves, such as the consistent index, have their
/// values from the start.
public final class TableRows {

    /// Users and roles are also kept decoded, with objects for each permission. That takes up to
    /// this many times the size of their rows.
    private static final int DECODED_FACTOR = 8;
    private static final int ROW_BYTES = 400;
    private static final int FILE_ROW_BYTES = 16;

    private final Map<Table, NavigableMap<byte[], byte[]>> tables;
    private final long heapBytes;
    private final long fileBytes;

    private TableRows(Map<Table, NavigableMap<byte[], byte[]>> tables, long heapBytes) {
        this.tables = tables;
        this.heapBytes = heapBytes;
        long rowCount = tables.values().stream().mapToLong(Map::size).sum();
        fileBytes = (heapBytes - rowCount * ROW_BYTES) / DECODED_FACTOR + rowCount * FILE_ROW_BYTES;
    }

    private static long heapBytes(Map<byte[], byte[]> rows) {
        return rows.entrySet().stream()
                .mapToLong(row -> heapBytes(row.getKey().length + row.getValue().length)).sum();
    }

    /// An estimate of the heap that a row with a key and value of this size takes.
    public static long heapBytes(long rowBytes) {
        return ROW_BYTES + DECODED_FACTOR * rowBytes;
    }

    /// An estimate of the heap that the rows take, with the objects that are made of them.
    public long heapBytes() {
        return heapBytes;
    }

    /// An estimate of the size of the rows in a snapshot file.
    public long fileBytes() {
        return fileBytes;
    }

    /// Reads the tables from an engine.
    public static TableRows load(StorageReads engine) {
        Map<Table, NavigableMap<byte[], byte[]>> tables = new EnumMap<>(Table.class);
        for (Table table : Table.values()) {
            if (table == Table.KEY || table == Table.LEASE) {
                continue;
            }
            NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
            engine.scan(table, new byte[0], null, (key, value) -> {
                rows.put(key, value);
                return true;
            });
            tables.put(table, rows);
        }
        return new TableRows(tables,
                tables.values().stream().mapToLong(TableRows::heapBytes).sum());
    }

    /// Finds the value of a row, which the caller must not change.
    public Optional<byte[]> get(Table table, byte[] key) {
        return Optional.ofNullable(rows(table).get(key));
    }

    /// All rows of a table in byte order. The map is unmodifiable, and its arrays must not be
    /// changed.
    public NavigableMap<byte[], byte[]> rows(Table table) {
        NavigableMap<byte[], byte[]> rows = tables.get(table);
        if (rows == null) {
            throw new IllegalArgumentException(table + " is not kept in memory");
        }
        return Collections.unmodifiableNavigableMap(rows);
    }

    /// Returns a copy in which several rows of a table are changed.
    ///
    /// @param changes the new values by their keys; null deletes a row
    public TableRows with(Table table, Map<byte[], byte[]> changes) {
        NavigableMap<byte[], byte[]> rows = new TreeMap<>(rows(table));
        changes.forEach((key, value) -> rows.compute(key, (bytes, unused) -> value));
        Map<Table, NavigableMap<byte[], byte[]>> changed = new EnumMap<>(tables);
        changed.put(table, rows);
        return new TableRows(changed, heapBytes - heapBytes(rows(table)) + heapBytes(rows));
    }
}
