package kv.store.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.index.IndexRoot;
import kv.store.index.KeyIndex;
import kv.store.rows.EngineBatch;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// Deletes the rows that a compaction has made unreachable from the storage engine. Created by
/// kvd-apply, and run by kvd-engine in short steps:
///
/// 1. Only if etcd's hash is ordered, it reads all rows up to the compact revision.
/// 2. It deletes the tombstones that the previous compaction has kept. The index lacks them.
/// 3. It finds the other rows in the key index, and deletes them in ascending order. If their keys
///    do not fit into memory, this is repeated for the higher ones.
///
/// So a put is deleted before its tombstone, and no crash brings a key back. The last deletion is
/// committed with the mark that the pass is finished; without the mark, a start repeats the pass.
public final class CompactionPass {

    /// Sorting more keys at once would hold up the commits.
    private static final int MAX_SORTED_ROWS = 4 << 20;

    private final Order order;
    private final KeyIndex index;
    private final long indexFloor;
    /// The published tree that the current step reads.
    private IndexRoot tree;
    /// Null if no hash is ordered.
    private final CompactionHashScan hash;
    /// Null when the tombstones of the previous compaction are deleted.
    private byte[] nextTombstone;
    private BoundedRowKeySorter dead;
    private CompactionIndexWalk walk;
    private long deletedRows;
    private OptionalLong pauseEndNs = OptionalLong.empty();
    private volatile boolean hurries;
    /// The result of the pass; empty until it is finished.
    private volatile OptionalLong keptTombstoneBytes = OptionalLong.empty();

    /// A compaction to run.
    ///
    /// @param revision the compact revision
    /// @param previous the previous compact revision, -1 for none
    /// @param acceptedAt the store's revision when it accepted the compaction; empty if that was
    ///     before its start, which leaves the compaction without a digest
    /// @param batchSequence number of the batch after whose commit the engine contains all
    ///     rows up to the revision
    public record Order(long revision, long previous, OptionalLong acceptedAt, long batchSequence) {
    }

    /// A finished pass.
    ///
    /// @param revision the compact revision
    /// @param deletedRows number of deleted rows
    /// @param hash of the rows up to the revision, as etcd's log shows it
    public record Summary(long revision, long deletedRows, OptionalInt hash) {
    }

    /// @param index has published the compaction, and keeps its versions until the pass is finished
    /// @param hashed whether to compute etcd's hash
    /// @param memoryBytes the memory that the pass may take
    public CompactionPass(Order order, KeyIndex index, boolean hashed, long memoryBytes) {
        this.order = order;
        this.index = index;
        indexFloor = index.floor();
        hash = hashed ? new CompactionHashScan(order.revision(), order.previous()) : null;
        nextTombstone = order.previous() < 0 ? null : RevisionKey.of(order.previous(), 0);
        // A growing array exists twice for a moment.
        search(new BoundedRowKeySorter(
                Math.clamp(memoryBytes / (2 * Long.BYTES), 2, MAX_SORTED_ROWS)));
    }

    private void search(BoundedRowKeySorter rows) {
        dead = rows;
        walk = new CompactionIndexWalk(indexFloor, order.revision(), order.acceptedAt().orElse(0),
                (version, endsAt, deletedKeyBytes) -> rows.offer(version));
    }

    Summary summary() {
        return new Summary(order.revision(), deletedRows,
                hash == null ? OptionalInt.empty() : OptionalInt.of(hash.result().hash()));
    }

    /// Reports what the finished pass has kept. It does not if it was resumed after a start,
    /// because the index may then lack the tombstones.
    ///
    /// @param writtenBytes the [SnapshotSizeEstimate#writtenBytes] when it was accepted
    public void reportTo(KeptTombstones tombstones, SnapshotSizeEstimate size, long writtenBytes) {
        if (order.acceptedAt().isPresent()) {
            tombstones.onCompaction(order.revision(), keptTombstoneBytes.orElseThrow());
            size.onCompaction(walk.keptFileBytes(), writtenBytes);
        }
    }

    long batchSequence() {
        return order.batchSequence();
    }

    /// Number of rows that all steps have deleted.
    long deletedRows() {
        return deletedRows;
    }

    /// Continues on the newest tree, so that the pass keeps no old one in memory.
    ///
    /// @return false if a snapshot has replaced the index, which ends the pass
    boolean follow() {
        tree = index.published().orElse(null);
        return tree != null;
    }

    /// Runs one step.
    ///
    /// @return whether the pass is finished
    boolean turn(StorageEngine engine, int batchRows, CompactionHashes hashes) {
        if (hash != null && !hash.step(engine, tree, batchRows)) {
            return false;
        }
        if (nextTombstone != null) {
            deleteTombstones(engine, batchRows);
        }
        if (nextTombstone == null && walk.step(tree) && deleteDead(engine, batchRows)) {
            finish(engine, hashes);
        }
        return finished();
    }

    private void deleteTombstones(StorageEngine engine, int batchRows) {
        List<byte[]> keys = new ArrayList<>();
        byte[] end = RevisionKey.of(order.previous() + 1, 0);
        engine.scan(Table.KEY, nextTombstone, end, (key, value) -> {
            if (RevisionKey.tombstone(key)) {
                keys.add(key);
            }
            return keys.size() < batchRows;
        });
        nextTombstone = keys.size() < batchRows ? null : keys.getLast();
        delete(engine, keys, false);
    }

    /// @return whether these were the last rows
    private boolean deleteDead(StorageEngine engine, int batchRows) {
        List<byte[]> keys = dead.take(batchRows);
        Optional<BoundedRowKeySorter> higher = dead.successor();
        boolean last = dead.isEmpty() && higher.isEmpty();
        delete(engine, keys, last);
        if (dead.isEmpty()) {
            higher.ifPresent(this::search);
        }
        return last;
    }

    private void delete(StorageEngine engine, List<byte[]> keys, boolean last) {
        byte[][] mark = !last ? null : new byte[][] {
            MetaRows.key(MetaRows.FINISHED_COMPACT_REVISION), MetaRows.revision(order.revision())
        };
        if (last || !keys.isEmpty()) {
            engine.commit(EngineBatch.deleting(keys, mark, engine.lastCommit()));
        }
        deletedRows += keys.size();
    }

    private long measureTombstones(StorageEngine engine) {
        if (walk.keptTombstoneBytes() > 0) {
            engine.sync(); // one follows each compaction anyway
        }
        return KeptTombstones.measure(engine, order.revision(), walk.keptTombstoneBytes());
    }

    private void finish(StorageEngine engine, CompactionHashes hashes) {
        if (hash != null) {
            hashes.add(hash.result(), walk.foundKeys());
        } else if (order.previous() < 0 || walk.foundKeys()) {
            // Otherwise etcd's compaction and its `HashKV` count different rows.
            hashes.adoptRequested(order.revision(), order.previous());
        }
        if (order.acceptedAt().isPresent()) {
            hashes.add(walk.digest());
        }
        keptTombstoneBytes = OptionalLong.of(measureTombstones(engine));
    }

    /// Whether the last deletion is committed. Any thread.
    public boolean finished() {
        return keptTombstoneBytes.isPresent();
    }

    /// Sets whether the pass omits its pauses, because writes wait for its end. Called on
    /// kvd-apply.
    ///
    /// @return whether the pass begins to hurry, so that kvd-engine must be woken from its pause
    public boolean hurry(boolean now) {
        boolean begins = now && !hurries;
        hurries = now;
        return begins;
    }

    void pauseUntil(long endNs) {
        pauseEndNs = OptionalLong.of(endNs);
    }

    /// When the latest pause ends; empty if there has been none, or the pass hurries.
    OptionalLong pauseEndNs() {
        return hurries ? OptionalLong.empty() : pauseEndNs;
    }
}
