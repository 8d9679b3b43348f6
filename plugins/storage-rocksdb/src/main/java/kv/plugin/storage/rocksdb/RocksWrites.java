package kv.plugin.storage.rocksdb;

import java.util.concurrent.atomic.AtomicLong;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/// Writes batches to RocksDB's memory tables, and flushes those to files. One thread at a time.
final class RocksWrites implements AutoCloseable {

    /// The size that RocksDB reports for an empty memory table. With it, a new database does not
    /// have the size 0, by which clients would divide.
    private static final long EMPTY_TABLE_BYTES = 2 << 10;

    private final RocksReads reads;
    private final int[] familyIds = new int[Table.values().length];
    private final WriteOptions options = new WriteOptions().setDisableWAL(true);
    private final LargeBatch.RowBuffer rowBuffer = new LargeBatch.RowBuffer();
    private final AtomicLong bytesSinceFlush = new AtomicLong();

    RocksWrites(RocksReads reads) {
        this.reads = reads;
        for (Table table : Table.values()) {
            familyIds[table.ordinal()] = reads.family(table).getID();
        }
    }

    void write(WriteBatch batch) throws RocksDBException {
        try (org.rocksdb.WriteBatch one = copy(batch)) {
            reads.db().write(options, one);
            bytesSinceFlush.addAndGet(one.getDataSize());
        }
    }

    private org.rocksdb.WriteBatch copy(WriteBatch batch) throws RocksDBException {
        org.rocksdb.WriteBatch large = LargeBatch.of(batch, reads, rowBuffer);
        return large != null ? large : new org.rocksdb.WriteBatch(BatchBytes.of(batch, familyIds));
    }

    /// Flushes all tables. It may block writers, which is harmless, because it runs on the only
    /// thread that writes.
    void flush() throws RocksDBException {
        try (FlushOptions waiting = new FlushOptions()) {
            waiting.setWaitForFlush(true).setAllowWriteStall(true);
            reads.db().flush(waiting, reads.families());
        }
        bytesSinceFlush.set(0);
    }

    /// An upper bound of the data in the memory tables. They hold less if RocksDB has flushed
    /// them by itself. Any thread.
    long maxUnflushedBytes() {
        return reads.families().size() * EMPTY_TABLE_BYTES + bytesSinceFlush.get();
    }

    @Override
    public void close() {
        options.close();
    }
}
