package kv.plugin.storage.rocksdb;

import java.util.Arrays;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import org.rocksdb.RocksDBException;

/// Copies a commit into native memory one change at a time. The storage interface allows commits
/// that exceed the size of a Java array. It needs a JNI call for each change, so ordinary commits
/// use [BatchBytes].
final class LargeBatch implements WriteBatch.Visitor {

    private final RocksReads reads;
    private final org.rocksdb.WriteBatch copy;

    private LargeBatch(RocksReads reads, org.rocksdb.WriteBatch copy) {
        this.reads = reads;
        this.copy = copy;
    }

    /// Copies a commit.
    ///
    /// @return the copy in native memory, which the caller must close
    static org.rocksdb.WriteBatch of(WriteBatch batch, RocksReads reads) throws RocksDBException {
        org.rocksdb.WriteBatch copy = new org.rocksdb.WriteBatch();
        try {
            batch.forEach(new LargeBatch(reads, copy));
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
        add(() -> copy.put(reads.family(table), bytes(key), bytes(value)));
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
}
