package kv.store.engine;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.RevisionKey;

/// Tracks the space of the tombstones at the compact revision. They stay stored until
/// the next compaction, which needs a newer revision. A store that they fill up could never write
/// one, so they do not count towards the quota. Changed by kvd-apply; any thread may read.
public final class KeptTombstones {

    /// The longest time that an engine has to release the space of a compaction.
    private static final long RELEASE_DELAY_NS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier nowNs;
    private volatile ByteCounts byteCounts;

    /// @param deletedBytes the size of an earlier compaction's tombstones, which are deleted but
    ///     may still take space
    /// @param deletedByRevision the compaction with whose release that space is free
    private record ByteCounts(
            long keptBytes, long deletedBytes, long deletedByRevision, long releaseDeadlineNs) {
    }

    /// Reads the rows of the compact revision, because the key index lacks its tombstones.
    ///
    /// @param loaded receives each of these tombstones
    public KeptTombstones(
            StorageEngine engine, long compactRevision, LongSupplier nowNs, Consumer<Hit> loaded) {
        this.nowNs = nowNs;
        long[] bytes = {0};
        if (compactRevision > 0) {
            engine.scan(Table.KEY, RevisionKey.of(compactRevision, 0),
                    RevisionKey.of(compactRevision + 1, 0), (key, value) -> {
                        if (RevisionKey.tombstone(key)) {
                            byte[] deleted = KeyValueCodec.key(value);
                            Hit tombstone = new Hit(deleted, compactRevision, 0, 0, 0, 0);
                            bytes[0] += tombstone.weightBytes(deleted.length);
                            loaded.accept(tombstone);
                        }
                        return true;
                    });
        }
        byteCounts = new ByteCounts(measure(engine, compactRevision, bytes[0]), 0, 0, 0);
    }

    /// The space that the synced tombstones of a revision take. Similar names compress well, so it
    /// may be a small part of their weight. The engine's figure includes the revision's puts.
    static long measure(StorageEngine engine, long revision, long weightBytes) {
        return weightBytes == 0 ? 0 : Math.min(weightBytes, engine.inUseBytes(Table.KEY,
                RevisionKey.of(revision, 0), RevisionKey.of(revision + 1, 0)).orElse(weightBytes));
    }

    /// Called when a compaction has deleted the previous compaction's tombstones, and has kept
    /// `keptBytes` of its own.
    public void onCompaction(long revision, long keptBytes) {
        ByteCounts last = byteCounts;
        byteCounts = last.keptBytes >= unreleasedBytes(last)
                ? new ByteCounts(
                        keptBytes, last.keptBytes, revision, nowNs.getAsLong() + RELEASE_DELAY_NS)
                : new ByteCounts(keptBytes, last.deletedBytes, revision, last.releaseDeadlineNs);
    }

    /// The size of the tombstones that the next compaction will delete.
    public long keptBytes() {
        return byteCounts.keptBytes;
    }

    /// The size of the kept tombstones, plus that of recently deleted ones whose space the engine
    /// may still count as in use.
    ///
    /// @param releasedRevision see [EngineCommitter#releasedRevision()]
    public long storedBytes(OptionalLong releasedRevision) {
        ByteCounts now = byteCounts;
        boolean released = releasedRevision.orElse(-1) >= now.deletedByRevision;
        return now.keptBytes + (released ? 0 : unreleasedBytes(now));
    }

    private long unreleasedBytes(ByteCounts of) {
        return of.deletedBytes > 0 && nowNs.getAsLong() - of.releaseDeadlineNs < 0
                ? of.deletedBytes : 0;
    }
}
