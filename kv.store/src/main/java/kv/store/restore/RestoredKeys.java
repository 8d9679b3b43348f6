package kv.store.restore;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.index.IndexLoader;
import kv.store.index.KeyIndex;
import kv.store.index.VersionSorter;
import kv.store.memory.MemoryPlan;
import kv.store.memory.MemoryShare;
import kv.store.range.InconsistentStore;
import kv.store.rows.RowCount;
import kv.store.schema.BigEndian;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.RevisionKey;

/// Builds the key index from the rows of table `key`. Used once.
///
/// The table is read in slices of consecutive revisions. The calling thread begins alone. If there
/// are many rows, helper threads read other slices in parallel. The instance's lock protects the
/// fields that change.
final class RestoredKeys {

    /// The number of rows that a slice should have. A revision may have many rows or none, so each
    /// thread adapts the width of its slices.
    private static final int SLICE_ROWS = 32 << 10;
    private static final long FIRST_WIDTH = 1 << 10;
    /// Keeps one slice from taking all recent history after the few rows that compactions left.
    private static final long MAX_WIDTH = 1 << 17;
    private static final int MAX_THREADS = 8;
    private static final long NO_ROW = -1;

    private final StorageReads engine;
    private final long compacted;
    private final IndexLoader loader;
    /// The first revision that no slice contains yet.
    private long next;
    private boolean ended;
    private long newest;
    private RowCount count = RowCount.NONE;

    /// @param compacted revision of the newest finished compaction, whose tombstones are skipped
    RestoredKeys(StorageReads engine, long compacted, MemoryPlan plan) {
        this.compacted = compacted;
        this.engine = engine;
        loader = new IndexLoader(plan.bytes(MemoryShare.RECOVERY));
    }

    /// The number of threads that suits a member.
    static int threads(MemoryPlan plan) {
        return Math.min(plan.threadCount(), MAX_THREADS);
    }

    /// Reads all rows. When it returns or fails, no helper uses the engine any more.
    KeyIndex read(int threads) {
        return readAfter(-1, threads).finish();
    }

    /// Reads the rows of later revisions, like [#read].
    ///
    /// @return their versions
    IndexLoader readAfter(long revision, int threads) {
        synchronized (this) {
            next = revision + 1;
        }
        Scan own = new Scan();
        boolean more = true;
        while (more && own.rows < SLICE_ROWS) {
            more = own.readSlice();
        }
        CompletableFuture<?>[] scans = new CompletableFuture<?>[more ? threads : 1];
        for (int i = 1; i < scans.length; i++) {
            scans[i] = CompletableFuture.runAsync(
                    new Scan(), Thread.ofPlatform().name("kvd-restore").daemon()::start);
        }
        scans[0] = CompletableFuture.runAsync(own, Runnable::run);
        try {
            CompletableFuture.allOf(scans).join();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof Error error) {
                throw error;
            }
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
        return loader;
    }

    /// Reads all rows in one scan, on this thread.
    KeyIndex readInOneScan() {
        Scan all = new Scan();
        all.width = Long.MAX_VALUE;
        all.run();
        return loader.finish();
    }

    /// Begins a scan whose rows the caller passes in, in ascending order.
    Scan fed() {
        Scan all = new Scan();
        all.width = Long.MAX_VALUE;
        return all;
    }

    /// Returns the index of the rows that a scan was [#fed].
    KeyIndex finish(Scan fed) {
        finished(fed.last, NO_ROW);
        fed.sorter.flush();
        return loader.finish();
    }

    /// The main revision in the key of a row.
    ///
    /// @throws InconsistentStore if the key is not a revision
    static long main(byte[] key, int keySize) {
        if (!RevisionKey.valid(key, keySize) || RevisionKey.main(key) < 0) {
            throw new InconsistentStore("Table key contains a row whose key is not a revision."
                    + " Next: replace the data directory from a snapshot.");
        }
        return RevisionKey.main(key);
    }

    /// The newest revision of all rows, 0 if there are none.
    synchronized long newest() {
        return newest;
    }

    /// The rows that were read.
    synchronized RowCount count() {
        return count;
    }

    /// Reserves the next `width` revisions.
    ///
    /// @return the first of them, or [#NO_ROW] if there is nothing more to read
    private synchronized long reserve(long width) {
        if (ended) {
            return NO_ROW;
        }
        long first = next;
        next += width;
        ended = next < 0;
        return first;
    }

    /// Records the end of a slice.
    ///
    /// @param last revision of the last row that was read
    /// @param following revision of the first row after the slice; [#NO_ROW] ends all scans
    private synchronized void finished(long last, long following) {
        newest = Math.max(newest, last);
        next = Math.max(next, following);
        ended |= following == NO_ROW;
    }

    /// The slices of one thread.
    final class Scan implements Runnable {

        private final VersionSorter sorter = loader.sorter();
        private long width = FIRST_WIDTH;
        private long first;
        private long last;
        private long following;
        private long rows;
        private long sizeBytes;

        @Override
        public void run() {
            while (readSlice()) {
                // until the table ends, or another thread fails
            }
            sorter.flush();
            synchronized (RestoredKeys.this) {
                count = count.plus(rows, sizeBytes);
            }
        }

        /// Reads the next slice.
        ///
        /// @return whether rows follow it
        boolean readSlice() {
            first = reserve(width);
            if (first == NO_ROW) {
                return false;
            }
            long rowsBefore = rows;
            following = NO_ROW;
            try {
                byte[] from = first == 0 ? new byte[0] : BigEndian.of(first);
                engine.scanBriefly(Table.KEY, from, null, (key, keySize, value, valueSize) ->
                        row(key, keySize, new Slice(value, 0, valueSize)));
            } finally {
                finished(last, following);
            }
            width = Math.clamp(rows - rowsBefore < SLICE_ROWS ? width * 2 : width / 2,
                    1, MAX_WIDTH);
            return following != NO_ROW;
        }

        boolean row(byte[] key, int keySize, Slice value) {
            long main = main(key, keySize);
            if (main - first >= width) {
                following = main;
                return false;
            }
            int valueSize = value.length();
            KeyValueCodec.Fields kv =
                    KeyValueCodec.readStored(value.array(), value.offset(), valueSize);
            if (keySize != RevisionKey.TOMBSTONE_SIZE) {
                sorter.add(put(kv, main, RevisionKey.sub(key), valueSize,
                        Hit.checksum(value.array(), value.offset(), valueSize)));
            } else if (main != compacted) {
                sorter.add(new Hit(kv.key(), main, RevisionKey.sub(key), 0, 0, 0));
            }
            last = main;
            rows++;
            sizeBytes += valueSize;
            return true;
        }

        private Hit put(KeyValueCodec.Fields kv, long main, long sub, int rowBytes, int checksum) {
            KeyValueCodec.Stamp stamp = kv.stamp();
            // The version is 0 in the row without a key that etcdutl writes to raise the revision.
            long version = Math.max(1, stamp.version());
            return new Hit(kv.key(), main, sub, version, stamp.createRevision(), stamp.lease(),
                    rowBytes, checksum);
        }
    }
}
