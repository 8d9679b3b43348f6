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

    private static final int SMALLEST = 100;
    private static final int LARGEST = 1_000_000;
    /// Maximum value size of the first kind of rows, so that every mix has many rows.
    private static final int SMALL = 4_000;
    private static final int KINDS = 3;
    private static final int ROUNDS_TO_FILL = 5;
    private static final int ROUNDS_PER_WIPE = 12;
    private static final int BATCH_BYTES = 256 << 10;
    private static final int BATCH_DELETIONS = 1_000;

    private final Random random;
    private final long kindBytes;
    private final List<Kind> kinds;
    private long writtenRows;
    private long writtenBytes;

    private enum Death { AT_RANDOM, OLDEST_FIRST, NEWEST_FIRST, LARGEST_FIRST }

    private record Row(long number, int bytes) {

        byte[] key() {
            return Workload.revision(number, 0);
        }

        byte[] value() {
            byte[] value = new byte[bytes];
            new SplittableRandom(number).nextBytes(value);
            return value;
        }
    }

    /// @param liveBytes the approximate maximum size of all live values after a compaction
    public MixedRows(long seed, long liveBytes) {
        random = new Random(new SplittableRandom(seed).nextLong());
        kindBytes = liveBytes / KINDS;
        kinds = IntStream.range(0, KINDS).mapToObj(i -> new Kind(i == 0 ? SMALL : LARGEST))
                .toList();
    }

    /// Appends new rows of about a fifth of `liveBytes`, and syncs the engine.
    public void write(StorageEngine engine) {
        List<Integer> order = new ArrayList<>();
        for (int kind = 0; kind < KINDS; kind++) {
            long rows = Math.ceilDiv(kindBytes / ROUNDS_TO_FILL, kinds.get(kind).meanBytes());
            order.addAll(Collections.nCopies((int) rows, kind));
        }
        Collections.shuffle(order, random);
        put(engine, order.stream().map(kind -> kinds.get(kind).add()).toList());
    }

    /// Deletes the rows whose life has ended, and syncs.
    public void compact(StorageEngine engine) {
        List<Row> dead = new ArrayList<>();
        kinds.forEach(kind -> dead.addAll(kind.die()));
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
        put(engine, live());
    }

    /// Fails unless the engine has exactly the live rows.
    public void assertShownBy(StorageEngine engine) {
        Iterator<Row> rows = live().iterator();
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
        return kinds.stream().flatMap(kind -> kind.rows.stream()).mapToInt(Row::bytes);
    }

    /// The number of rows that were ever written.
    public long writtenRows() {
        return writtenRows;
    }

    /// The bytes of all values that were ever written.
    public long writtenBytes() {
        return writtenBytes;
    }

    private List<Row> live() {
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
    private final class Kind {

        private final int limit;
        private final List<Row> rows = new ArrayList<>();
        private int most;
        private Death death;

        Kind(int limit) {
            this.limit = limit;
            draw();
        }

        private void draw() {
            double least = 2.0 * SMALLEST;
            most = (int) (least * Math.pow(limit / least, Math.sqrt(random.nextDouble())));
            death = Death.values()[random.nextInt(Death.values().length)];
        }

        int meanBytes() {
            return most * 3 / 4;
        }

        Row add() {
            Row row = new Row(++writtenRows, random.nextInt(most / 2, most + 1));
            writtenBytes += row.bytes();
            rows.add(row);
            return row;
        }

        List<Row> die() {
            Collections.shuffle(rows, random);
            // Sort the rows to delete to the end.
            rows.sort(Comparator.comparingLong(row -> switch (death) {
                case AT_RANDOM -> 0;
                case OLDEST_FIRST -> -row.number();
                case NEWEST_FIRST -> row.number();
                case LARGEST_FIRST -> row.bytes();
            }));
            boolean wiped = random.nextInt(ROUNDS_PER_WIPE) == 0;
            long left = wiped ? kindBytes / 10 : kindBytes;
            int kept = 0;
            while (kept < rows.size() && left > 0) {
                left -= rows.get(kept++).bytes();
            }
            List<Row> dead = List.copyOf(rows.subList(kept, rows.size()));
            rows.subList(kept, rows.size()).clear();
            if (wiped) {
                draw();
            }
            return dead;
        }
    }
}
