package kv.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.tck.RecognizableRows.Row;

/// The ways to read rows from a storage engine. The damage test tries all, because an engine may
/// implement each separately, and skip an integrity check in one of them.
enum ReadCheck {
    GET, SCAN, SEEK, SCAN_BRIEFLY, SCAN_SIZES, GET_ALL;

    private static final byte[] TABLE_START = {};

    /// Fails unless every way to read returns exactly the expected rows and their commit point.
    ///
    /// @param turn selects which way to read comes first, and whether a snapshot is used. An engine
    ///     is unusable once it has noticed damage, so each way must come first for some value, with
    ///     and without a snapshot
    static void assertShows(StorageEngine engine, RecognizableRows rows, int turn) {
        assertEquals(RecognizableRows.LAST_COMMIT, engine.lastCommit(), "the commit point");
        if (turn / values().length % 2 == 1) {
            try (StorageSnapshot snapshot = engine.snapshot()) {
                assertEquals(RecognizableRows.LAST_COMMIT, snapshot.point(),
                        "the commit point of a snapshot");
                readInAllWays(snapshot, rows, turn);
            }
        } else {
            readInAllWays(engine, rows, turn);
        }
    }

    private static void readInAllWays(StorageReads reads, RecognizableRows rows, int turn) {
        for (int i = 0; i < values().length; i++) {
            for (Table table : Table.values()) {
                values()[(turn + i) % values().length].read(reads, table, rows.inTable(table));
            }
        }
    }

    private void read(StorageReads reads, Table table, List<Row> rows) {
        Iterator<Row> expected = rows.iterator();
        switch (this) {
            case GET -> expected.forEachRemaining(row -> get(reads, row));
            case GET_ALL -> getAll(reads, table, rows.stream().map(Row::key).toList())
                    .forEach(value -> assertValue(expected.next(), value));
            case SCAN -> reads.scan(table, TABLE_START, null,
                    (key, value) -> assertValue(next(expected, key), value));
            case SEEK -> rows.forEach(row -> reads.scan(table, row.key(), null,
                    (key, value) -> !assertValue(next(expected, key), value)));
            case SCAN_BRIEFLY -> reads.scanBriefly(table, TABLE_START, null,
                    (key, keySize, value, valueSize) -> assertValue(
                            next(expected, Arrays.copyOf(key, keySize)),
                            Arrays.copyOf(value, valueSize)));
            case SCAN_SIZES -> reads.scanSizes(table, TABLE_START, (key, size) -> {
                assertEquals(next(expected, key).value().length, size, "a size of SCAN_SIZES");
                return true;
            });
        }
        assertFalse(expected.hasNext(), () -> this + " misses a row of " + table);
    }

    private static List<byte[]> getAll(StorageReads reads, Table table, List<byte[]> keys) {
        return reads instanceof StorageEngine engine ? engine.getAll(table, keys)
                : keys.stream().map(key -> reads.get(table, key)).toList();
    }

    private void get(StorageReads reads, Row row) {
        if (reads instanceof StorageEngine engine
                && engine.getIfCached(row.table(), row.key()) instanceof byte[] cached) {
            assertArrayEquals(row.value(), cached, "getIfCached returns a wrong value");
        }
        assertValue(row, reads.get(row.table(), row.key()));
    }

    private Row next(Iterator<Row> expected, byte[] key) {
        assertTrue(expected.hasNext(), () -> this + " returns a row too many");
        Row row = expected.next();
        assertArrayEquals(row.key(), key, () -> this + " returns a wrong key of " + row.table());
        return row;
    }

    /// @return always true, so that a scan visitor can return the result to continue
    private boolean assertValue(Row row, byte[] value) {
        assertTrue(Arrays.equals(row.value(), value), () -> this
                + (value == null ? " misses a row" : " returns a wrong value") + " of "
                + row.table());
        return true;
    }
}
