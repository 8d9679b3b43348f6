package kv.tck;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;

/// A small set of rows whose keys and values can be recognized in files of any format, because they
/// are random. Immutable.
final class RecognizableRows {

    /// The commit point after the last batch. Its sequence and its index each take one byte in all
    /// usual binary encodings, and that byte is neither text nor the length of a key or value.
    static final CommitPoint LAST_COMMIT = new CommitPoint(29, 30);
    /// Length of the random suffix of each key. An engine may omit the prefix, which all keys
    /// share.
    static final int RANDOM_KEY_BYTES = Long.BYTES;
    static final int LARGE_VALUE_BYTES = 70_000;

    /// Enough rows to fill several pages, so that the engine also writes an index of the pages.
    private static final int ROW_COUNT = 400;
    private static final int SMALL_VALUE_BYTES = 64;

    record Row(Table table, byte[] key, byte[] value) {
    }

    private final List<Row> rows = new ArrayList<>();

    RecognizableRows(Random random) {
        Table[] tables = Table.values();
        for (int i = 0; i < ROW_COUNT; i++) {
            byte[] value = new byte[i == 1
                    ? LARGE_VALUE_BYTES : SMALL_VALUE_BYTES + random.nextInt(SMALL_VALUE_BYTES)];
            random.nextBytes(value);
            rows.add(new Row(i % 4 == 0 ? tables[i / 4 % tables.length] : Table.KEY,
                    Workload.revision(1, random.nextLong(Long.MAX_VALUE)), value));
        }
        rows.sort(Comparator.comparing(Row::key, Arrays::compareUnsigned));
    }

    /// The rows of a table, in the order of their keys.
    List<Row> inTable(Table table) {
        return rows.stream().filter(row -> row.table() == table).toList();
    }

    /// Commits until the engine has reached `sequence`. The first batch has all rows, and the
    /// others change only the commit point.
    void write(StorageEngine engine, long sequence) {
        for (long next = engine.lastCommit().sequence() + 1; next <= sequence; next++) {
            RecordedBatch batch = new RecordedBatch(new CommitPoint(next, next + 1));
            if (next == 1) {
                rows.forEach(row -> batch.put(row.table(), row.key(), row.value()));
            }
            engine.commit(batch);
        }
        engine.sync();
        // Defragmenting deletes the engine's internal logs, from which it could repair the damage.
        engine.defragment();
    }
}
