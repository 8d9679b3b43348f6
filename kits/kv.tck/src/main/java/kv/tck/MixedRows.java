package kv.tck;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;

/// A seeded load for tests of disk space. As a server does, it appends rows to the table `key`, and
/// deletes older rows in compactions. It interleaves three kinds of rows, which differ in their
/// sizes (100 bytes to 1 MB) and lifetimes. Now and then a kind is nearly wiped out and comes back
/// with other sizes. No value can be compressed. Used by one thread.
public final class MixedRows {

    private static final int MIN_VALUE_BYTES = 100;
    private static final int MAX_VALUE_BYTES = 1_000_000;
    /// Maximum value size of the first kind of rows, so that every mix has many rows.
    private static final int MAX_SMALL_VALUE_BYTES = 4_000;
    private static final int KIND_COUNT = 3;
    private static final int ROUNDS_TO_FILL = 5;
    private static final int ROUNDS_PER_WIPE = 12;
    private static final int BATCH_BYTES = 256 << 10;
    private static final int BATCH_DELETIONS = 1_000;

    private final Random random;
    private final long liveBytesPerKind;
    private final List<RowKind> kinds;
    private long writtenRows;
    private long writtenBytes;

    private enum DeletionOrder { AT_RANDOM, OLDEST_FIRST, NEWEST_FIRST, LARGEST_FIRST }

    private record Row(long number, int valueBytes) {

        byte[] key() {
            return Workload.revision(number, 0);
        }

        byte[] value() {
            byte[] value = new byte[valueBytes];
            new SplittableRandom(number).nextBytes(value);
            return value;
        }
    }

    /// @param liveBytes the approximate maximum size of all live values after a compaction
    public MixedRows(long seed, long liveBytes) {
        random = new Random(new SplittableRandom(seed).nextLong());
        liveBytesPerKind = liveBytes / KIND_COUNT;
        kinds = IntStream.range(0, KIND_COUNT)
                .mapToObj(i -> new RowKind(i == 0 ? MAX_SMALL_VALUE_BYTES : MAX_VALUE_BYTES))
                .toList();
    }

    /// Appends new rows of about a fifth of `liveBytes`, and syncs the engine.
    public void write(StorageEngine engine) {
        List<Integer> order = new ArrayList<>();
        for (int kind = 0; kind < KIND_COUNT; kind++) {
            long rows =
                    Math.ceilDiv(liveBytesPerKind / ROUNDS_TO_FILL, kinds.get(kind).meanBytes());
            order.addAll(Collections.nCopies((int) rows, kind));
        }
        Collections.shuffle(order, random);
        put(engine, order.stream().map(kind -> kinds.get(kind).add()).toList());
    }

    /// Deletes the rows whose life has ended, and syncs.
    public void compact(StorageEngine engine) {
        List<Row> dead = new ArrayList<>();
        kinds.forEach(kind -> dead.addAll(kind.removeExpiredRows()));
        Collections.shuffle(dead, random);
        for (int from = 0; from < dead.size(); from += BATCH_DELETIONS) {
            RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
            dead.subList(from, Math.min(dead.size(), from + BATCH_DELETIONS))
                    .forEach(row -> batch.delete(Table.KEY, row.key()));
            engine.commit(batch);
        }
        engine.sync();
    }

    /// Writes the live rows to an empty engine, and syncs.
    public void copyTo(StorageEngine engine) {
        put(engine, liveRows());
    }

    /// Fails unless the engine has exactly the live rows.
    public void assertShownBy(StorageEngine engine) {
        Iterator<Row> rows = liveRows().iterator();
        engine.scan(Table.KEY, new byte[0], null, (key, value) -> {
            Row row = rows.next();
            assertArrayEquals(row.key(), key);
            assertArrayEquals(row.value(), value);
            return true;
        });
        assertFalse(rows.hasNext(), "rows are missing");
    }

    /// The size of each live value.
    public IntStream liveSizes() {
        return kinds.stream().flatMap(kind -> kind.rows.stream()).mapToInt(Row::valueBytes);
    }

    /// The number of rows that were ever written.
    public long writtenRows() {
        return writtenRows;
    }

    /// The bytes of all values that were ever written.
    public long writtenBytes() {
        return writtenBytes;
    }

    private List<Row> liveRows() {
        return kinds.stream().flatMap(kind -> kind.rows.stream())
                .sorted(Comparator.comparingLong(Row::number)).toList();
    }

    private static void put(StorageEngine engine, List<Row> rows) {
        RecordedBatch batch = RecordedBatch.after(engine.lastCommit());
        for (Row row : rows) {
            if (batch.put(Table.KEY, row.key(), row.value()).sizeBytes() >= BATCH_BYTES) {
                engine.commit(batch);
                batch = RecordedBatch.after(engine.lastCommit());
            }
        }
        engine.commit(batch);
        engine.sync();
    }

    /// Rows with similar sizes and lifetimes.
    private final class RowKind {

        private final int limitBytes;
        private final List<Row> rows = new ArrayList<>();
        private int maxValueBytes;
        private DeletionOrder deletionOrder;

        RowKind(int limitBytes) {
            this.limitBytes = limitBytes;
            chooseSizeAndOrder();
        }

        private void chooseSizeAndOrder() {
            double least = 2.0 * MIN_VALUE_BYTES;
            maxValueBytes =
                    (int) (least * Math.pow(limitBytes / least, Math.sqrt(random.nextDouble())));
            deletionOrder = DeletionOrder.values()[random.nextInt(DeletionOrder.values().length)];
        }

        int meanBytes() {
            return maxValueBytes * 3 / 4;
        }

        Row add() {
            Row row = new Row(++writtenRows, random.nextInt(maxValueBytes / 2, maxValueBytes + 1));
            writtenBytes += row.valueBytes();
            rows.add(row);
            return row;
        }

        List<Row> removeExpiredRows() {
            Collections.shuffle(rows, random);
            // Sort the rows to delete to the end.
            rows.sort(Comparator.comparingLong(row -> switch (deletionOrder) {
                case AT_RANDOM -> 0;
                case OLDEST_FIRST -> -row.number();
                case NEWEST_FIRST -> row.number();
                case LARGEST_FIRST -> row.valueBytes();
            }));
            boolean wiped = random.nextInt(ROUNDS_PER_WIPE) == 0;
            long left = wiped ? liveBytesPerKind / 10 : liveBytesPerKind;
            int kept = 0;
            while (kept < rows.size() && left > 0) {
                left -= rows.get(kept++).valueBytes();
            }
            List<Row> dead = List.copyOf(rows.subList(kept, rows.size()));
            rows.subList(kept, rows.size()).clear();
            if (wiped) {
                chooseSizeAndOrder();
            }
            return dead;
        }
    }
}
