package kv.store.engine;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.index.IndexRoot;
import kv.store.schema.RevisionKey;

/// The rows still reachable at a revision: the newest one of each key. A compaction and a hash
/// treat tombstones differently, as in etcd.
///
/// A compaction keeps the tombstones of exactly its revision, as in etcd since 3.5.16, so that a
/// watcher starting there still receives the deletions. They stay only in the engine: in the index,
/// deleting all keys and compacting would free no memory.
///
/// Each lookup uses the index, so no set of revisions is built in memory. Any thread, as long as no
/// compaction removes history at the revision.
///
/// @param index returns an index published at that revision or later
/// @param revision the revision
/// @param tombstones true for the rows that a compaction keeps, which include tombstones written at
///        exactly that revision; false for those that a hash counts, which are existing keys only
record ReachableRows(Supplier<IndexRoot> index, long revision, boolean tombstones) {

    /// Whether no row is reachable. etcd's hash then includes every row.
    boolean empty(StorageReads rows) {
        IndexCursor cursor = index.get().cursor(new byte[0], null);
        while (cursor.next()) {
            if (cursor.existsAt(revision)) {
                return false;
            }
        }
        AtomicBoolean deleted = new AtomicBoolean();
        if (tombstones) {
            rows.scan(Table.KEY, RevisionKey.of(revision, 0), RevisionKey.of(revision + 1, 0),
                    (key, value) -> {
                        deleted.set(RevisionKey.tombstone(key));
                        return !deleted.get();
                    });
        }
        return !deleted.get();
    }

    /// Whether the row of this version of a user's key is still reachable.
    boolean contains(byte[] key, long main, long sub, boolean tombstone) {
        Hit hit = index.get().find(key, revision);
        if (hit == null) {
            return tombstones && tombstone && main == revision;
        }
        return hit.main() == main && hit.sub() == sub;
    }
}
