package kv.store.rows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// Handles the rows of a revision that is committed to the engine in parts, while the last part is
/// still missing. These rows are not part of the state: the engine's consistent index is that of
/// the previous entry, so after a crash the entry is applied again from the log.
///
/// The first part writes two rows, and the last one deletes them:
///
/// - The *guard* in table `key`, whose key is not a revision. Releases that know no parts refuse
///   to start when they read it. Otherwise they would apply the entry to its own first half.
/// - The *mark* in table `meta`. Its value is the guard's key, which begins with the revision.
public final class UnfinishedRevision {

    private static final String MARK_KEY = "kvdUnfinishedRevision";
    private static final byte GUARD_SUFFIX = 'u';

    private UnfinishedRevision() {
    }

    /// Whether there are rows of an unfinished revision.
    public static boolean isIn(StorageReads rows) {
        return guardKey(rows) != null;
    }

    /// Returns a view of the rows that hides those of an unfinished revision.
    ///
    /// @param rows the stored rows, which must not change while the view is used
    public static StorageReads hideIn(StorageReads rows) {
        byte[] guard = guardKey(rows);
        return guard == null ? rows : new HidingReads(rows, firstKey(guard));
    }

    /// Deletes the rows of an unfinished revision, if there are any. The guard and mark rows are
    /// deleted last, so the deletion can be repeated after a crash.
    ///
    /// @param commitRows number of rows to delete in one commit
    public static void deleteFrom(StorageEngine engine, int commitRows) {
        byte[] guard = guardKey(engine);
        if (guard == null) {
            return;
        }
        List<byte[]> keys = rowKeysFrom(engine, firstKey(guard), commitRows);
        while (!keys.isEmpty()) {
            engine.commit(EngineBatch.deleting(keys, null, engine.lastCommit()));
            keys = rowKeysFrom(engine, keys.getLast(), commitRows);
        }
        engine.commit(EngineBatch.deleting(
                List.of(guard), new byte[][] {MetaRows.key(MARK_KEY), null}, engine.lastCommit()));
    }

    /// Adds the guard row and the mark row to the first part of a revision.
    ///
    /// @param sub the sub revision of the part's last row. The guard sorts between that row and the
    ///     next one, because engines get the keys of table `key` in ascending order
    /// @return the guard's key
    static byte[] begin(PendingBatch first, long main, long sub) {
        byte[] guard = RevisionKey.of(main, sub, true);
        guard[RevisionKey.SIZE] = GUARD_SUFFIX;
        first.change(Table.KEY, guard, new byte[0]);
        first.change(Table.META, MetaRows.key(MARK_KEY), guard);
        return guard;
    }

    /// Adds the deletion of the guard row and the mark row to the last part of a revision.
    static void finish(PendingBatch last, byte[] guard) {
        last.change(Table.KEY, guard, null);
        last.change(Table.META, MetaRows.key(MARK_KEY), null);
    }

    private static byte[] guardKey(StorageReads rows) {
        return rows.get(Table.META, MetaRows.key(MARK_KEY));
    }

    private static byte[] firstKey(byte[] guard) {
        return RevisionKey.of(RevisionKey.main(guard), 0);
    }

    private static List<byte[]> rowKeysFrom(StorageReads rows, byte[] from, int limit) {
        List<byte[]> keys = new ArrayList<>();
        rows.scanSizes(Table.KEY, from, (key, valueSize) -> {
            if (RevisionKey.valid(key)) {
                keys.add(key);
            }
            return keys.size() < limit;
        });
        return keys;
    }

    /// A view of the stored rows without the mark row, and without the rows of table `key` from
    /// `endKey` on.
    private record HidingReads(StorageReads rows, byte[] endKey) implements StorageReads {

        @Override
        public byte[] get(Table table, byte[] key) {
            return isAtOrAfterEnd(table, key, key.length) || isMark(table, key, key.length)
                    ? null : rows.get(table, key);
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            rows.scan(table, from, to, (key, value) -> !isAtOrAfterEnd(table, key, key.length)
                    && (isMark(table, key, key.length) || visitor.row(key, value)));
        }

        @Override
        public void scanBriefly(Table table, byte[] from, byte[] to, BriefVisitor visitor) {
            rows.scanBriefly(table, from, to,
                    (key, keySize, value, valueSize) -> !isAtOrAfterEnd(table, key, keySize)
                            && (isMark(table, key, keySize)
                                    || visitor.row(key, keySize, value, valueSize)));
        }

        private boolean isAtOrAfterEnd(Table table, byte[] key, int size) {
            return table == Table.KEY
                    && Arrays.compareUnsigned(key, 0, size, endKey, 0, endKey.length) >= 0;
        }

        private static boolean isMark(Table table, byte[] key, int size) {
            return table == Table.META
                    && Arrays.equals(key, 0, size, MetaRows.key(MARK_KEY), 0, MARK_KEY.length());
        }
    }
}
