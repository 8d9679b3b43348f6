package kv.store.engine;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.RevisionKey;

/// Tracks the uncompressed size of the tombstones at the compact revision. They stay stored until
/// the next compaction, which needs a newer revision. A store that they fill up could never write
/// one, so they do not count towards the quota. Changed by kvd-apply; any thread may read.
public final class KeptTombstones {

    /// The time that an engine has to release the space of a compaction.
    private static final long RELEASE_DELAY_NS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier nowNs;
    private volatile ByteCounts byteCounts;

    /// @param deletedBytes the size of an earlier compaction's tombstones, which are deleted but
    ///     may still take space
    private record ByteCounts(long keptBytes, long deletedBytes, long releaseDeadlineNs) {
    }

    /// Reads the rows of the compact revision, because the key index lacks its tombstones.
    public KeptTombstones(StorageReads rows, long compactRevision, LongSupplier nowNs) {
        this.nowNs = nowNs;
        long[] bytes = {0};
        if (compactRevision > 0) {
            rows.scan(Table.KEY, RevisionKey.of(compactRevision, 0),
                    RevisionKey.of(compactRevision + 1, 0), (key, value) -> {
                        if (RevisionKey.tombstone(key)) {
                            byte[] deleted = KeyValueCodec.key(value);
                            bytes[0] += new Hit(deleted, compactRevision, 0, 0, 0, 0)
                                    .weightBytes(deleted.length);
                        }
                        return true;
                    });
        }
        byteCounts = new ByteCounts(bytes[0], 0, 0);
    }

    /// Called when a compaction has deleted the previous compaction's tombstones, and has kept
    /// `keptBytes` of its own.
    public void onCompaction(long keptBytes) {
        ByteCounts last = byteCounts;
        byteCounts = last.keptBytes >= unreleasedBytes(last)
                ? new ByteCounts(keptBytes, last.keptBytes, nowNs.getAsLong() + RELEASE_DELAY_NS)
                : new ByteCounts(keptBytes, last.deletedBytes, last.releaseDeadlineNs);
    }

    /// The size of the tombstones that the next compaction will delete.
    public long keptBytes() {
        return byteCounts.keptBytes;
    }

    /// The size of the kept tombstones, plus that of recently deleted ones whose space the engine
    /// may still count as in use.
    public long storedBytes() {
        ByteCounts now = byteCounts;
        return now.keptBytes + unreleasedBytes(now);
    }

    private long unreleasedBytes(ByteCounts of) {
        return of.deletedBytes > 0 && nowNs.getAsLong() - of.releaseDeadlineNs < 0
                ? of.deletedBytes : 0;
    }
}
