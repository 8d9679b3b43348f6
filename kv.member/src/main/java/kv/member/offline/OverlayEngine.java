package kv.member.offline;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.EmptyEngine;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.bolt.EngineLoader;
import kv.store.rows.UnfinishedRevision;

/// A storage engine that keeps its commits in memory, on top of a read-only base engine. It hides
/// an unfinished revision of the base. Nobody may read during a commit.
final class OverlayEngine implements StorageEngine, StorageSnapshot {

    private final StorageEngine base;
    private final StorageReads baseRows;
    /// The changed rows of each table. The value of a deleted row is null.
    private final Map<Table, NavigableMap<byte[], byte[]>> changes = new EnumMap<>(Table.class);
    private CommitPoint lastCommitPoint;

    /// @param base must not change; the caller closes it
    OverlayEngine(StorageEngine base) {
        this(base, UnfinishedRevision.hideIn(base), base.lastCommit());
    }

    /// Creates an engine with the rows that [EngineLoader] would load from a database file.
    OverlayEngine(BoltFile file, EngineLoader.Contents contents) {
        this(new EmptyEngine(), new BoltRows(file), new CommitPoint(1, contents.consistentIndex()));
        for (Table table : contents.left()) {
            baseRows.scan(table, new byte[0], null, (key, value) -> {
                changes.get(table).put(key, null);
                return true;
            });
        }
        contents.added().forEach(row -> changes.get(row.table()).put(row.key(), row.value()));
    }

    private OverlayEngine(StorageEngine base, StorageReads baseRows, CommitPoint lastCommitPoint) {
        this.base = base;
        this.baseRows = baseRows;
        this.lastCommitPoint = lastCommitPoint;
        for (Table table : Table.values()) {
            changes.put(table, new TreeMap<>(Arrays::compareUnsigned));
        }
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        if (!changes.get(table).containsKey(key)) {
            return baseRows.get(table, key);
        }
        byte[] value = changes.get(table).get(key);
        return value == null ? null : value.clone();
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        if (to != null && Arrays.compareUnsigned(from, to) >= 0) {
            return;
        }
        NavigableMap<byte[], byte[]> wanted = changes.get(table).tailMap(from, true);
        MergingScan merge =
                new MergingScan(to == null ? wanted : wanted.headMap(to, false), visitor);
        baseRows.scan(table, from, to, merge::visitBaseRow);
        merge.visitChangesBefore(null);
    }

    @Override
    public void commit(WriteBatch batch) {
        batch.forEach(new WriteBatch.Visitor() {
            @Override
            public void put(Table table, Slice key, Slice value) {
                changes.get(table).put(key.toBytes(), value.toBytes());
            }

            @Override
            public void delete(Table table, Slice key) {
                changes.get(table).put(key.toBytes(), null);
            }

            @Override
            public void deleteRange(Table table, Slice from, Slice to) {
                List<byte[]> keys = new ArrayList<>();
                scan(table, from.toBytes(), to.toBytes(), (key, value) -> keys.add(key));
                keys.forEach(key -> changes.get(table).put(key, null));
            }
        });
        lastCommitPoint = new CommitPoint(batch.sequence(), batch.consistentIndex());
    }

    @Override
    public CommitPoint lastCommit() {
        return lastCommitPoint;
    }

    @Override
    public CommitPoint point() {
        return lastCommitPoint;
    }

    @Override
    public CommitPoint sync() {
        return CommitPoint.NONE;
    }

    @Override
    public StorageSnapshot snapshot() {
        OverlayEngine copy = new OverlayEngine(base, baseRows, lastCommitPoint);
        changes.forEach((table, rows) -> copy.changes.get(table).putAll(rows));
        return copy;
    }

    @Override
    public Sizes sizes() {
        return base.sizes();
    }

    @Override
    public void defragment() {
        throw new IllegalStateException("the engine is read-only");
    }

    @Override
    public void verify() {
        base.verify();
    }

    @Override
    public void close() {
        // the base stays open, and the changes are only memory
    }

    /// Merges the changed rows into a scan of the base engine, in key order.
    private static final class MergingScan {

        private final Iterator<Map.Entry<byte[], byte[]>> changed;
        private final RowVisitor visitor;
        private Map.Entry<byte[], byte[]> next;
        private boolean visitorWantsMore = true;

        MergingScan(NavigableMap<byte[], byte[]> changed, RowVisitor visitor) {
            this.changed = changed.entrySet().iterator();
            this.visitor = visitor;
            advance();
        }

        boolean visitBaseRow(byte[] key, byte[] value) {
            visitChangesBefore(key);
            boolean replaced = next != null && Arrays.equals(next.getKey(), key);
            if (visitorWantsMore && !replaced) {
                visitorWantsMore = visitor.row(key, value);
            }
            return visitorWantsMore;
        }

        /// @param key the exclusive end; null to visit all remaining changed rows
        void visitChangesBefore(byte[] key) {
            while (visitorWantsMore && next != null
                    && (key == null || Arrays.compareUnsigned(next.getKey(), key) < 0)) {
                visitorWantsMore = next.getValue() == null
                        || visitor.row(next.getKey().clone(), next.getValue().clone());
                advance();
            }
        }

        private void advance() {
            next = changed.hasNext() ? changed.next() : null;
        }
    }
}
