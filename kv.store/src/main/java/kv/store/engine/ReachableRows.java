package kv.store.engine;

import java.util.function.Supplier;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.index.IndexRoot;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.RevisionKey;

/// The rows still reachable at a revision: the newest one of each key. A compaction and a hash
/// treat tombstones differently, as in etcd.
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
    boolean empty() {
        IndexCursor cursor = index.get().cursor(new byte[0], null);
        while (cursor.next()) {
            if (counts(cursor.newest(revision))) {
                return false;
            }
        }
        return true;
    }

    /// Whether the row is still reachable.
    boolean contains(byte[] rowKey, byte[] rowValue) {
        Hit newest = index.get().newest(KeyValueCodec.key(rowValue), revision);
        return counts(newest) && newest.main() == RevisionKey.main(rowKey)
                && newest.sub() == RevisionKey.sub(rowKey);
    }

    private boolean counts(Hit newest) {
        return newest != null && (tombstones ? newest.keptAt(revision) : !newest.tombstone());
    }
}
