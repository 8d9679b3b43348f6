package kv.store.engine;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.RevisionKey;

/// Counts the tombstones at the compact revision, without compression. They stay stored until the
/// next compaction, which needs a newer revision. A store that is full of them could never get one,
/// so the quota leaves them out. Changed by kvd-apply; any thread may read.
public final class KeptTombstones {

    /// The time that an engine has to release the space of a compaction.
    private static final long RELEASE_NS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier nowNs;
    private volatile Count count;

    /// @param deletedBytes those of an earlier compact revision, which may still take space
    private record Count(long keptBytes, long deletedBytes, long releasedNs) {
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
        count = new Count(bytes[0], 0, 0);
    }

    /// Called when a compaction has deleted the former tombstones, and has kept these bytes.
    public void onCompaction(long keptBytes) {
        Count last = count;
        count = last.keptBytes >= unreleasedBytes(last)
                ? new Count(keptBytes, last.keptBytes, nowNs.getAsLong() + RELEASE_NS)
                : new Count(keptBytes, last.deletedBytes, last.releasedNs);
    }

    /// The tombstones that the next compaction deletes.
    public long keptBytes() {
        return count.keptBytes;
    }

    /// The kept tombstones, and the former ones while the engine may still count them as in use.
    public long storedBytes() {
        Count now = count;
        return now.keptBytes + unreleasedBytes(now);
    }

    private long unreleasedBytes(Count of) {
        return of.deletedBytes > 0 && nowNs.getAsLong() - of.releasedNs < 0 ? of.deletedBytes : 0;
    }
}
