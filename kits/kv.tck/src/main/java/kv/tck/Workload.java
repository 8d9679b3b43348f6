package kv.tck;

import java.nio.ByteBuffer;
import java.util.Random;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.Table;

/// An endless sequence of batches. Each one depends only on the seed and its number in the
/// sequence. They add new revisions, delete old ones as a compaction does, and change rows of small
/// tables.
///
/// @param seed determines the batches; a failing test prints it
record Workload(long seed) {

    private static final int ROWS = 40;
    private static final int LARGEST_VALUE = 2_000;
    private static final int MEMBERS = 30;

    /// Creates the batch that follows `last`.
    RecordedBatch after(CommitPoint last) {
        RecordedBatch batch = RecordedBatch.after(last);
        long number = batch.sequence();
        Random random = new Random(seed * 1_000_003 + number);
        for (int row = 0; row < ROWS; row++) {
            batch.put(Table.KEY, revision(number, row), value(random));
        }
        batch.put(Table.LEASE, revision(random.nextInt(MEMBERS), 0), value(random));
        batch.delete(Table.LEASE, revision(random.nextInt(MEMBERS), 0));
        batch.put(Table.META, RecordedBatch.bytes("consistent_index"),
                revision(batch.consistentIndex(), 0));
        if (number > 20) {
            compact(batch, number - 20, random);
        }
        return batch;
    }

    /// Returns the content of the tables after the first `count` batches.
    ExpectedTables first(long count) {
        ExpectedTables tables = new ExpectedTables();
        CommitPoint point = CommitPoint.NONE;
        while (point.sequence() < count) {
            RecordedBatch batch = after(point);
            batch.forEach(tables);
            point = batch.point();
        }
        return tables;
    }

    private static void compact(RecordedBatch batch, long number, Random random) {
        if (random.nextInt(4) == 0) {
            batch.deleteRange(Table.KEY, revision(number, ROWS / 2), revision(number, ROWS));
        }
        for (int row = 0; row < ROWS; row += 2) {
            batch.delete(Table.KEY, revision(number, row));
        }
    }

    private static byte[] value(Random random) {
        byte[] value = new byte[random.nextInt(LARGEST_VALUE)];
        random.nextBytes(value);
        return value;
    }

    /// Encodes a revision as it is stored, in 17 bytes: main revision, an underscore, sub revision.
    static byte[] revision(long main, long sub) {
        return ByteBuffer.allocate(17).putLong(main).put((byte) '_').putLong(sub).array();
    }
}
