package kv.store.mvcc;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.index.IndexRoot;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// Takes the sizes of the rows of table `key` from the key index. A snapshot's file needs all sizes
/// before its first byte, and an engine would have to read all values for them. Any thread.
///
/// Each row is compared with its size when it is read. A store with invalid rows can have rows
/// that the index lacks. That snapshot then fails, and later ones read the engine twice.
final class IndexedSizes {

    /// A [Row], its reference, and room for growing and sorting the list.
    private static final int ROW_BYTES = 48;
    private static final int ROWS_PER_RESERVATION = 1_024;

    private final MemoryBudget memory;
    private volatile boolean contradicted;

    private record Row(long main, int sub, boolean tombstone, int sizeBytes) {

        static Row of(byte[] key, int sizeBytes) {
            return new Row(RevisionKey.main(key), (int) RevisionKey.sub(key),
                    RevisionKey.tombstone(key), sizeBytes);
        }

        /// A chain of comparators would take several times as long until it is optimized.
        static int compare(Row one, Row other) {
            return one.main != other.main
                    ? Long.compare(one.main, other.main) : Integer.compare(one.sub, other.sub);
        }
    }

    /// @param memoryBytes for the lists of all snapshots. One that does not fit reads twice
    IndexedSizes(long memoryBytes) {
        memory = new MemoryBudget(memoryBytes);
    }

    /// See [StateSnapshot#rowsForFile].
    StorageSnapshot over(StateSnapshot state, Supplier<IndexRoot> tree) {
        return new Rows(state, tree);
    }

    private final class Rows implements StorageSnapshot {

        private final StateSnapshot state;
        private final Supplier<IndexRoot> tree;
        private final ArrayList<Row> listed = new ArrayList<>();
        private final AtomicLong reservedBytes = new AtomicLong();
        private boolean fits = true;
        /// The rows that the scan has yet to find; null if the sizes came from the engine.
        private Iterator<Row> expected;

        Rows(StateSnapshot state, Supplier<IndexRoot> tree) {
            this.state = state;
            this.tree = tree;
        }

        @Override
        public void scanSizes(Table table, byte[] from, SizeVisitor visitor) {
            if (table != Table.KEY || !listAll()) {
                state.rows().scanSizes(table, from, visitor);
                return;
            }
            expected = listed.iterator();
            for (Row row : listed) {
                if (!visitor.row(
                        RevisionKey.of(row.main(), row.sub(), row.tombstone()), row.sizeBytes())) {
                    return;
                }
            }
        }

        /// @return false if the index cannot tell the rows
        private boolean listAll() {
            long compacted = state.position().compactRevision();
            // Until a compaction has finished, the engine has some of the rows that it deletes.
            fits = !contradicted && compacted == MetaRows.revision(
                    get(Table.META, MetaRows.key(MetaRows.FINISHED_COMPACT_REVISION)), -1);
            IndexCursor cursor = tree.get().cursor(new byte[0], null);
            while (fits && cursor.next()) {
                listVersions(cursor, compacted);
            }
            state.releaseHistory();
            if (fits && compacted >= 0) { // the index lacks the tombstones of that revision
                state.rows().scan(Table.KEY, RevisionKey.of(compacted, 0),
                        RevisionKey.of(compacted + 1, 0),
                        (key, value) -> add(Row.of(key, value.length)));
            }
            if (!fits) {
                listed.clear();
                listed.trimToSize();
                memory.release(reservedBytes.getAndSet(0));
            }
            listed.sort(Row::compare);
            return fits;
        }

        private void listVersions(IndexCursor cursor, long compacted) {
            cursor.forEachVersion(version -> {
                if (version.main() > compacted && version.main() <= state.position().revision()) {
                    add(version, cursor);
                }
            });
            if (compacted >= 0 && cursor.at(compacted) instanceof Hit kept
                    && kept.main() < compacted) {
                add(kept, cursor);
            }
        }

        private void add(Hit version, IndexCursor cursor) {
            add(new Row(version.main(), (int) version.sub(), version.tombstone(),
                    version.tombstone()
                            ? KeyValueCodec.sizeOf(cursor.key(), KeyValueCodec.Stamp.TOMBSTONE, 0)
                            : version.rowBytes()));
        }

        private boolean add(Row row) {
            if (fits && listed.size() % ROWS_PER_RESERVATION == 0) {
                long bytes = ROWS_PER_RESERVATION * ROW_BYTES;
                fits = memory.tryTake(bytes);
                reservedBytes.addAndGet(fits ? bytes : 0);
            }
            return fits && listed.add(row);
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            if (table != Table.KEY || expected == null) {
                state.rows().scan(table, from, to, visitor);
                return;
            }
            boolean[] goesOn = {true};
            state.rows().scan(table, from, to, (key, value) -> {
                require(expected.hasNext() && expected.next().equals(Row.of(key, value.length)));
                goesOn[0] = visitor.row(key, value);
                return goesOn[0];
            });
            require(!goesOn[0] || !expected.hasNext());
        }

        private void require(boolean agrees) {
            if (!agrees) {
                contradicted = true;
                throw new KvException(StatusCode.UNAVAILABLE, "kvd: the stored rows differ from"
                        + " the key index; request the snapshot again, and run kvd verify on it");
            }
        }

        @Override
        public byte[] get(Table table, byte[] key) {
            return state.rows().get(table, key);
        }

        @Override
        public CommitPoint point() {
            return state.rows().point();
        }

        @Override
        public void close() {
            memory.release(reservedBytes.getAndSet(0));
            state.close();
        }
    }
}
