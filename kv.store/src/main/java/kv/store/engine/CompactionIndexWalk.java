package kv.store.engine;

import java.util.function.Consumer;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.index.IndexRoot;

/// Walks the key index once, in steps. It finds the versions whose rows a compaction deletes, and
/// adds the remaining puts to the [CompactionDigest]. One thread.
final class CompactionIndexWalk {

    /// The number of versions that one step visits: about a millisecond of work.
    private static final int VERSIONS_PER_STEP = 32 << 10;

    private final long floorRevision;
    private final long compactRevision;
    private final long revision;
    private final DeadVersions deadVersions;
    /// The key at which the next step continues; null when the walk is finished.
    private byte[] nextKey = {};
    private long digestSum;
    private int visitedCount;
    /// The revision that replaced the version being visited, or `Long.MAX_VALUE` for a key's newest
    /// version.
    private long replacedAtRevision;
    /// Whether the key being visited exists at the compact revision.
    private boolean keyExists;
    private boolean foundKeys;
    private long keptTombstoneBytes;
    private long keptFileBytes;

    /// Receives the versions that the compaction removes.
    interface DeadVersions {

        /// @param endsAt the revision that has replaced or deleted the version
        /// @param deletedKeyBytes the length of the key if the version is a tombstone, otherwise 0
        void accept(Hit version, long endsAt, int deletedKeyBytes);
    }

    /// @param floorRevision the revision of an earlier compaction, up to which the index may still
    ///     have versions whose rows are deleted
    /// @param revision the newest revision in the digest
    /// @param deadVersions receives the versions to delete, apart from the tombstones at
    ///     `floorRevision`
    CompactionIndexWalk(long floorRevision, long compactRevision, long revision,
            DeadVersions deadVersions) {
        this.floorRevision = floorRevision;
        this.compactRevision = compactRevision;
        this.revision = revision;
        this.deadVersions = deadVersions;
    }

    /// Visits the next batch of keys of the index.
    ///
    /// @return whether all keys have been visited
    boolean step(IndexRoot tree) {
        if (nextKey == null) {
            return true;
        }
        IndexCursor cursor = tree.cursor(nextKey, null);
        Consumer<Hit> visitor = version -> visit(version, cursor);
        visitedCount = 0;
        while (cursor.next()) {
            if (visitedCount >= VERSIONS_PER_STEP) {
                nextKey = cursor.key();
                return false;
            }
            replacedAtRevision = Long.MAX_VALUE;
            keyExists = cursor.existsAt(compactRevision);
            foundKeys |= keyExists;
            cursor.forEachVersion(visitor);
        }
        nextKey = null;
        return true;
    }

    /// Decides whether a version survives the compaction, by the same rule as [ReachableRows].
    private void visit(Hit version, IndexCursor cursor) {
        long main = version.main();
        long endsAt = version.tombstone() ? main : replacedAtRevision;
        boolean stays = endsAt > compactRevision
                || version.tombstone() && main == compactRevision && !keyExists;
        if (!stays && endsAt > floorRevision) {
            deadVersions.accept(version, endsAt, version.tombstone() ? cursor.key().length : 0);
        } else if (stays && !version.tombstone() && main <= revision) {
            digestSum += CompactionDigest.summandOf(version);
        } else if (stays && version.tombstone() && main == compactRevision) {
            keptTombstoneBytes += version.weightBytes(cursor.key().length);
        }
        if (stays && main <= revision) {
            keptFileBytes += SnapshotSizeEstimate.sizeOf(
                    version, version.tombstone() ? cursor.key().length : 0);
        }
        replacedAtRevision = main;
        visitedCount++;
    }

    /// Whether any key exists at the compact revision. Valid after the last step.
    boolean foundKeys() {
        return foundKeys;
    }

    /// The uncompressed size of the tombstones at the compact revision. Valid after the last step.
    long keptTombstoneBytes() {
        return keptTombstoneBytes;
    }

    /// What the remaining versions in the digest's revisions take in a snapshot file. Valid after
    /// the last step.
    long keptFileBytes() {
        return keptFileBytes;
    }

    /// The compaction's digest. Valid after the last step.
    CompactionDigest digest() {
        return new CompactionDigest(digestSum, compactRevision, revision);
    }
}
