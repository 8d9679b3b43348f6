package kv.store.engine;

import java.util.Arrays;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.index.IndexRoot;
import kv.store.range.Interval;
import kv.store.schema.RevisionKey;

/// Computes etcd's hash of a compaction in steps, before any of its rows is deleted. One thread.
final class CompactionHashScan {

    private final long revision;
    private final long previousCompactRevision;
    /// The root of the key index that the current step uses.
    private IndexRoot tree;
    /// Accumulates the hash; null before the first step.
    private KvHasher hasher;
    /// The key of the next row to read; null when all rows have been read.
    private byte[] nextRowKey = RevisionKey.of(0, 0);
    private int remainingRows;

    /// @param previousCompactRevision the previous compact revision, -1 for none
    CompactionHashScan(long revision, long previousCompactRevision) {
        this.revision = revision;
        this.previousCompactRevision = previousCompactRevision;
    }

    /// Reads and hashes up to `rows` more rows.
    ///
    /// @return whether all rows have been read
    boolean step(StorageReads engine, IndexRoot newest, int rows) {
        tree = newest;
        if (hasher == null) {
            hasher = new KvHasher(engine, new ReachableRows(() -> tree, revision, true),
                    previousCompactRevision);
        }
        if (nextRowKey != null) {
            byte[] from = nextRowKey;
            nextRowKey = null;
            remainingRows = rows;
            engine.scanBriefly(Table.KEY, from, RevisionKey.of(revision + 1, 0), this::hashRow);
        }
        return nextRowKey == null;
    }

    private boolean hashRow(byte[] key, int keySize, byte[] value, int valueSize) {
        hasher.row(key, keySize, value, valueSize);
        nextRowKey = --remainingRows > 0 ? null : Interval.after(Arrays.copyOf(key, keySize));
        return nextRowKey == null;
    }

    /// The compaction's hash. Valid after the last step.
    KvHash result() {
        return new KvHash(hasher.value(), revision, previousCompactRevision);
    }
}
