package kv.store.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.index.IndexRoot;
import kv.store.index.KeyIndex;
import kv.store.rows.EngineBatch;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// Deletes the rows that a compaction has made unreachable from the storage engine. Scans every row
/// up to the compact revision, one batch in each step, computes the hash of the rows and deletes
/// those that are no longer reachable. Created by kvd-apply, run by kvd-engine.
///
/// Rows are deleted in ascending order, and the last deletion is committed together with the mark
/// that the pass is finished. After a crash the whole pass therefore runs again.
public final class CompactionPass {

    private final Order order;
    private final KeyIndex index;
    /// The published tree that the current step reads.
    private IndexRoot tree;
    private final ReachableRows kept;
    /// Null before the first step.
    private KvHasher hasher;
    private byte[] next = RevisionKey.of(0, 0);
    private int deletedRows;
    private long allDeletedRows;
    private OptionalLong pauseEndNs = OptionalLong.empty();
    private volatile boolean hurries;

    /// A compaction to run.
    ///
    /// @param revision the compact revision
    /// @param previous the previous compact revision, -1 for none
    /// @param hashed whether the hash is kept: only if the previous compaction was finished, so
    ///        that the pass sees every row written since
    /// @param batchSequence number of the batch after whose commit the engine contains all
    ///     rows up to the revision
    /// @param finished completed after the last deletions are committed
    public record Order(long revision, long previous, boolean hashed, long batchSequence,
            CompletableFuture<Void> finished) {
    }

    /// A finished pass.
    ///
    /// @param revision the compact revision
    /// @param deletedRows number of deleted rows
    /// @param hash of the rows up to the revision, as etcd's log shows it
    public record Summary(long revision, long deletedRows, int hash) {
    }

    /// @param order the compaction to run
    /// @param index has published the compact revision
    public CompactionPass(Order order, KeyIndex index) {
        this.order = order;
        this.index = index;
        kept = new ReachableRows(() -> tree, order.revision(), true);
    }

    Summary summary() {
        return new Summary(order.revision(), allDeletedRows, hasher.value());
    }

    long batchSequence() {
        return order.batchSequence();
    }

    /// Number of rows that the last batch has deleted.
    int deletedRows() {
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
        if (hasher == null) {
            hasher = new KvHasher(engine, kept, order.previous());
        }
        Batch batch = new Batch(batchRows);
        engine.scan(Table.KEY, next, RevisionKey.of(order.revision() + 1, 0), batch::row);
        deletedRows = batch.deletions.size();
        allDeletedRows += deletedRows;
        boolean last = batch.rows < batchRows;
        byte[][] mark = !last ? null : new byte[][] {
            MetaRows.key(MetaRows.FINISHED_COMPACT_REVISION), MetaRows.revision(order.revision())
        };
        if (last || !batch.deletions.isEmpty()) {
            engine.commit(EngineBatch.deleting(batch.deletions, mark, engine.lastCommit()));
        }
        if (last) {
            finish(hashes);
        }
        return last;
    }

    private void finish(CompactionHashes hashes) {
        if (order.hashed()) {
            hashes.add(new KvHash(hasher.value(), order.revision(), order.previous()));
        }
        order.finished().complete(null);
    }

    /// Collects the rows that one step scans and deletes.
    private final class Batch {

        private final int limit;
        private final List<byte[]> deletions = new ArrayList<>();
        private int rows;

        Batch(int limit) {
            this.limit = limit;
        }

        boolean row(byte[] key, byte[] value) {
            if (!kept.contains(key, value)) {
                deletions.add(key);
            }
            hasher.row(key, value);
            rows++;
            next = Arrays.copyOf(key, key.length + 1);
            return rows < limit;
        }
    }

    /// Sets whether the pass omits its pauses, because writes wait for its end. Any thread.
    public void hurry(boolean now) {
        hurries = now;
    }

    void pauseUntil(long endNs) {
        pauseEndNs = OptionalLong.of(endNs);
    }

    /// When the latest pause ends; empty if there has been none, or the pass hurries.
    OptionalLong pauseEndNs() {
        return hurries ? OptionalLong.empty() : pauseEndNs;
    }
}
