package kv.plugin.storage.rocksdb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import org.rocksdb.RocksDBException;

/// Copies a commit into native memory one change at a time. That takes a JNI call for each change,
/// but fewer copies of the values than [BatchBytes], and the commit may exceed the size of a Java
/// array.
final class LargeBatch implements WriteBatch.Visitor {

    private static final long MAX_ARRAY_BYTES = 256 << 20;

    /// Average size of the changes from which the copies cost more than the calls.
    private static final int LARGE_CHANGE_BYTES = 2 << 10;

    /// Bytes that RocksDB adds to a change, at most.
    private static final int RECORD_BYTES = 16;

    private final RocksReads reads;
    private final org.rocksdb.WriteBatch copy;

    private final RowBuffer buffer;

    private LargeBatch(RocksReads reads, org.rocksdb.WriteBatch copy, RowBuffer buffer) {
        this.reads = reads;
        this.copy = copy;
        this.buffer = buffer;
    }

    /// Copies a commit if it is very large, or its changes are.
    ///
    /// @return the copy in native memory, which the caller must close; null for other commits
    static org.rocksdb.WriteBatch of(WriteBatch batch, RocksReads reads, RowBuffer buffer)
            throws RocksDBException {
        Shape shape = new Shape();
        batch.forEach(shape);
        long sizeBytes = batch.sizeBytes();
        if (sizeBytes <= Math.min(MAX_ARRAY_BYTES, shape.changes * LARGE_CHANGE_BYTES)) {
            return null;
        }
        org.rocksdb.WriteBatch copy = new org.rocksdb.WriteBatch((int) Math.min(
                MAX_ARRAY_BYTES, sizeBytes + shape.changes * RECORD_BYTES + LARGE_CHANGE_BYTES));
        try {
            batch.forEach(new LargeBatch(reads, copy, buffer));
            copy.put(reads.families().getFirst(), BatchBytes.POINT_KEY, BatchBytes.encode(
                    new CommitPoint(batch.sequence(), batch.consistentIndex())));
            return copy;
        } catch (RocksDBException | RuntimeException | Error e) {
            copy.close();
            throw e;
        }
    }

    @Override
    public void put(Table table, Slice key, Slice value) {
        int rowBytes = key.length() + value.length();
        if (rowBytes > RowBuffer.MAX_BYTES) {
            add(() -> copy.put(reads.family(table), bytes(key), bytes(value)));
            return;
        }
        ByteBuffer row = buffer.withRoomFor(rowBytes);
        row.put(0, key.array(), key.offset(), key.length())
                .put(key.length(), value.array(), value.offset(), value.length());
        add(() -> copy.put(reads.family(table), row.slice(0, key.length()),
                row.slice(key.length(), value.length())));
    }

    @Override
    public void delete(Table table, Slice key) {
        add(() -> copy.delete(reads.family(table), bytes(key)));
    }

    @Override
    public void deleteRange(Table table, Slice from, Slice to) {
        add(() -> copy.deleteRange(reads.family(table), bytes(from), bytes(to)));
    }

    private void add(RocksEngine.NativeCall change) {
        try {
            change.run();
        } catch (RocksDBException e) {
            throw reads.broken(e);
        }
    }

    private static byte[] bytes(Slice slice) {
        return Arrays.copyOfRange(
                slice.array(), slice.offset(), slice.offset() + slice.length());
    }

    /// Holds one row at a time, for all commits of an engine. RocksDB would copy an array to newly
    /// allocated memory first. Only the collector frees a direct buffer, so it grows in few steps.
    static final class RowBuffer {

        /// Enough for the largest request with the default of `--max-request-bytes`.
        static final int MAX_BYTES = 2 << 20;
        private static final int FIRST_BYTES = 128 << 10;

        private ByteBuffer memory;

        ByteBuffer withRoomFor(int bytes) {
            if (memory == null || memory.capacity() < bytes) {
                memory = ByteBuffer.allocateDirect(bytes <= FIRST_BYTES ? FIRST_BYTES : MAX_BYTES);
            }
            return memory;
        }
    }

    /// Counts the changes of a commit.
    private static final class Shape implements WriteBatch.Visitor {
        private long changes;

        @Override
        public void put(Table table, Slice key, Slice value) {
            changes++;
        }

        @Override
        public void delete(Table table, Slice key) {
            changes++;
        }

        @Override
        public void deleteRange(Table table, Slice from, Slice to) {
            changes++;
        }
    }
}
