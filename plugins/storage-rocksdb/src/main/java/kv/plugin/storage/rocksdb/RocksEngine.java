package kv.plugin.storage.rocksdb;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.EngineGate;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// An open RocksDB database. Commits, syncs and snapshots come from one thread at a time
/// (`kvd-engine`), reads from any.
///
/// - A commit is one native write, which includes a row with the commit point.
/// - A commit may be larger than a Java array.
/// - Commits become durable with [#sync()], or earlier if RocksDB flushes its memory tables.
/// - After a failure every call throws it again.
final class RocksEngine implements StorageEngine {

    private final RocksSettings settings;
    private final RocksReads reads;
    private final RocksWrites writes;
    private final ReadOptions read = new ReadOptions();
    private final ReadOptions cached = new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER);
    private final EngineGate gate = new EngineGate("RocksDB");
    private final Set<RocksSnapshot> snapshots = ConcurrentHashMap.newKeySet();
    private final SpaceReclaimer upkeep;
    private final FileReadAhead readAhead;
    private volatile CommitPoint point;
    private volatile StorageException failure;

    RocksEngine(
            DiskHeadroom room, RocksSettings settings, RocksDB db,
            List<ColumnFamilyHandle> families) {
        this.settings = settings;
        this.reads = new RocksReads(
                db, families, new CacheOdds(), new ConcurrentGets(System::nanoTime));
        this.upkeep = new SpaceReclaimer(reads, room, this::rewrite);
        this.readAhead = new FileReadAhead(this::dataFiles, System::nanoTime);
        this.writes = new RocksWrites(reads);
        byte[] stored = reads.get(families.getFirst(), read, BatchBytes.POINT_KEY);
        point = stored == null ? CommitPoint.NONE : BatchBytes.decode(stored);
        perform(reads.files()::requireWhole);
        if (!settings.readOnly()) {
            perform(() -> upkeep.start(point));
        }
    }

    @Override
    public CommitPoint lastCommit() {
        enter().unlock();
        return point;
    }

    @Override
    public void commit(WriteBatch batch) {
        requireWritable();
        if (batch.sequence() != point.sequence() + 1) {
            throw new IllegalArgumentException(
                    "batch " + batch.sequence() + " cannot follow " + point);
        }
        perform(() -> {
            upkeep.onBeforeCommit(batch);
            writes.write(batch);
        });
        point = new CommitPoint(batch.sequence(), batch.consistentIndex());
    }

    @Override
    public CommitPoint sync() {
        perform(() -> {
            if (!settings.readOnly()) {
                writes.flush();
                upkeep.onSync(point);
            }
        });
        return point;
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        Lock passage = enter();
        try {
            return reads.get(reads.family(table), read, key);
        } finally {
            passage.unlock();
        }
    }

    @Override
    public List<byte[]> getAll(Table table, List<byte[]> keys) {
        Lock passage = enter();
        try {
            return reads.gets().getAll(keys,
                    key -> reads.get(reads.family(table), read, key), readAhead::onColdBatch);
        } finally {
            passage.unlock();
        }
    }

    @Override
    public void readAhead(long listBytes) {
        Lock passage = enter();
        try {
            readAhead.advance(listBytes);
        } finally {
            passage.unlock();
        }
    }

    private List<Path> dataFiles() {
        try {
            return reads.files().liveFiles();
        } catch (RocksDBException e) {
            throw reads.broken(e);
        }
    }

    @Override
    public byte[] getIfCached(Table table, byte[] key) {
        Lock passage = enter();
        try {
            // A read-only RocksDB reports a miss as a hit, with no bytes or a reference to a blob.
            return settings.readOnly() ? null : reads.getIfCached(table, cached, key);
        } finally {
            passage.unlock();
        }
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        Lock passage = enter();
        try (ReadOptions options = new ReadOptions()) {
            reads.scan(table, from, to, options, visitor);
        } finally {
            passage.unlock();
        }
    }

    @Override
    public void scanBriefly(Table table, byte[] from, byte[] to, BriefVisitor visitor) {
        Lock passage = enter();
        try (ReadOptions options = new ReadOptions().setFillCache(false)) {
            reads.scanBriefly(table, from, to, options, visitor);
        } finally {
            passage.unlock();
        }
    }

    @Override
    public StorageSnapshot snapshot() {
        enter().unlock();
        RocksSnapshot snapshot = new RocksSnapshot(point, reads, gate, this::closed);
        snapshots.add(snapshot);
        return snapshot;
    }

    private void closed(RocksSnapshot snapshot) {
        if (snapshots.remove(snapshot) && !settings.readOnly()) {
            upkeep.onSnapshotClosed();
        }
    }

    /// The size of the files and memory tables. The size in use includes deleted rows until their
    /// deletions are merged with them; see [DeletedBytesEstimator].
    @Override
    public Sizes sizes() {
        // RocksDB counts the blocks that it has reserved: 1 MiB even for a table with few rows.
        long memory = Math.min(
                property("rocksdb.cur-size-all-mem-tables"), writes.maxUnflushedBytes());
        long total = property("rocksdb.total-sst-files-size")
                + property("rocksdb.total-blob-file-size") + memory;
        long[] inUse = {memory};
        perform(() -> {
            for (ColumnFamilyHandle family : reads.families()) {
                inUse[0] += family == reads.family(Table.KEY) ? upkeep.files().inUseBytes()
                        : reads.db().getLongProperty(family, "rocksdb.estimate-live-data-size");
            }
        });
        return new Sizes(total, Math.min(inUse[0], total));
    }

    @Override
    public OptionalLong inUseBytes(Table table, byte[] from, byte[] to) {
        Lock passage = enter();
        try {
            return OptionalLong.of(
                    reads.tableBytes(table, from, to) + reads.blobBytes(table, from, to));
        } finally {
            passage.unlock();
        }
    }

    @Override
    public OptionalLong releasedSequence() {
        return OptionalLong.of(upkeep.releasedSequence());
    }

    @Override
    public Garbage garbage() {
        return upkeep.garbage();
    }

    @Override
    public void setTargetSize(long totalBytes) {
        if (!settings.readOnly()) {
            upkeep.setTargetSize(totalBytes);
        }
    }

    @Override
    public Memory memory() {
        long cache = property("rocksdb.block-cache-usage");
        return new Memory(cache + property("rocksdb.estimate-table-readers-mem"),
                property("rocksdb.size-all-mem-tables"));
    }

    @Override
    public void defragment() {
        requireWritable();
        rewrite(upkeep::defragment);
    }

    /// Like [#perform], for compactions that [#close] may cancel.
    private void rewrite(NativeCall compactions) {
        Lock passage = enter();
        try {
            compactions.run();
        } catch (RocksDBException e) {
            if (!upkeep.isCancelled()) {
                failure = reads.broken(e);
                throw failure;
            }
        } finally {
            passage.unlock();
        }
    }

    @Override
    public void verify() {
        verify((done, total) -> true);
    }

    /// Takes one step for each file, and counts bytes.
    @Override
    public void verify(Progress progress) {
        perform(() -> reads.files().verify(progress));
    }

    /// Flushes all changes before closing, so that the next start has nothing to replay.
    @Override
    public void close() {
        upkeep.cancel();
        gate.close(this::release);
    }

    private void release() {
        snapshots.forEach(RocksSnapshot::release);
        snapshots.clear();
        reads.gets().close();
        try {
            if (failure == null && !settings.readOnly()) {
                writes.flush();
            }
        } catch (RocksDBException e) {
            failure = reads.broken(e);
        } finally {
            reads.families().forEach(ColumnFamilyHandle::close);
            reads.db().close();
            read.close();
            cached.close();
            writes.close();
            settings.close();
        }
        if (failure != null) {
            // A try with resources may be ending with `failure`, which cannot suppress itself.
            throw new StorageException(failure.getMessage(), failure);
        }
    }

    private void requireWritable() {
        if (settings.readOnly()) {
            throw new IllegalStateException("the RocksDB engine is read-only");
        }
    }

    private Lock enter() {
        Lock passage = gate.enter();
        StorageException known = failure;
        if (known != null) {
            passage.unlock();
            throw known;
        }
        return passage;
    }

    private void perform(NativeCall call) {
        Lock passage = enter();
        try {
            call.run();
        } catch (RocksDBException e) {
            failure = reads.broken(e);
            throw failure;
        } catch (StorageException e) {
            failure = e;
            throw e;
        } finally {
            passage.unlock();
        }
    }

    private long property(String name) {
        Lock passage = enter();
        try {
            return reads.db().getAggregatedLongProperty(name);
        } catch (RocksDBException e) {
            throw reads.broken(e);
        } finally {
            passage.unlock();
        }
    }

    /// A call to RocksDB's native library.
    interface NativeCall {
        void run() throws RocksDBException;
    }
}
