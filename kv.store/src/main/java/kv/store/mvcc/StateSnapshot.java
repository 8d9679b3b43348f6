package kv.store.mvcc;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.store.engine.CompactionHashes;
import kv.store.engine.KvHash;
import kv.store.engine.StateHash;
import kv.store.index.IndexRoot;
import kv.store.index.KeyIndex;
import kv.store.memory.MemoryPlan;
import kv.store.range.Pins;
import kv.store.restore.Restored;

/// A published state with a snapshot of the engine at exactly that state. Used by one thread that
/// may block. Compaction waits until it is closed, so a caller that needs it for long calls
/// [#releaseHistory()] first. It keeps no view, which under writes would become a second index.
public final class StateSnapshot implements AutoCloseable {

    private final Position position;
    private final KeyIndex index;
    private final Pins pins;
    private final StorageSnapshot rows;
    private final CompactionHashes hashes;
    private final IndexedSizes sizes;
    private final AtomicBoolean open = new AtomicBoolean(true);
    private final AtomicBoolean pinned = new AtomicBoolean(true);
    private BooleanSupplier givenUp = () -> false;

    /// Which state a snapshot contains.
    ///
    /// @param appliedIndex raft index of its last entry
    /// @param term term of that entry
    /// @param revision its newest revision
    /// @param compactRevision its compact revision; -1 if there was no compaction
    public record Position(long appliedIndex, long term, long revision, long compactRevision) {
    }

    /// @param pins have the compact revision pinned for this snapshot
    StateSnapshot(Position position, KeyIndex index, Pins pins, StorageSnapshot rows,
            CompactionHashes hashes, IndexedSizes sizes) {
        this.sizes = sizes;
        this.position = position;
        this.index = index;
        this.pins = pins;
        this.rows = rows;
        this.hashes = hashes;
    }

    /// Which state this is.
    public Position position() {
        return position;
    }

    /// All rows of the state.
    public StorageSnapshot rows() {
        return rows;
    }

    /// All rows of the state, for one [kv.store.bolt.BoltStream], whose first pass then needs only
    /// the key index if memory allows. That pass releases the history, and closing the result
    /// closes this snapshot.
    public StorageSnapshot rowsForFile() {
        return sizes.over(this, this::newestTree);
    }

    /// Makes the hashes of this snapshot end with `request canceled` once `condition` is true.
    public void giveUpWhen(BooleanSupplier condition) {
        givenUp = condition;
    }

    /// Computes the hash that etcd's `HashKV` request returns. If a compaction computed a hash at
    /// exactly this revision, that hash is returned, even for revision 0 or one below the compact
    /// revision.
    ///
    /// @param revision includes the rows up to this revision; 0 for the newest; if negative, no
    ///     rows
    /// @throws KvException if the revision was compacted or does not exist yet, or if the member
    ///     stops
    public KvHash hashKv(long revision) {
        Optional<KvHash> left = hashes.find(revision);
        if (left.isPresent()) {
            return left.get();
        }
        requireHashable(revision, position.compactRevision(), position.revision());
        KvHash hash = StateHash.hashKv(untilStopped(), this::newestTree, position.compactRevision(),
                revision == 0 ? position.revision() : revision);
        hashes.onRequested(hash);
        return hash;
    }

    private IndexRoot newestTree() {
        return index.published().orElseThrow(() -> new KvException(StatusCode.UNAVAILABLE,
                "kvd: this member is installing a snapshot; try again"));
    }

    /// Computes the same hash as etcd's `HashKV` request, of stored rows that no server uses.
    ///
    /// @param revision 0 for the newest
    /// @throws KvException if the revision was compacted or does not exist yet
    public static KvHash hashKv(StorageReads rows, long revision) {
        Restored state = Restored.sequentially(rows, MemoryPlan.ofProcess());
        requireHashable(revision, state.compactRevision(), state.revision());
        IndexRoot tree = state.index().publish();
        return StateHash.hashKv(rows, () -> tree, state.compactRevision(),
                revision == 0 ? state.revision() : revision);
    }

    private static void requireHashable(long revision, long compacted, long newest) {
        if (revision > 0 && revision < compacted) {
            throw new KvException(ErrorCode.COMPACTED);
        }
        if (revision > newest) {
            throw new KvException(ErrorCode.FUTURE_REVISION);
        }
    }

    /// Computes the hash of all tables, which etcd's `Hash` request returns.
    public int hash() {
        return StateHash.hash(untilStopped());
    }

    /// The rows for a long scan. It ends with an exception if the member stops, or if the scan is
    /// given up.
    private StorageReads untilStopped() {
        return new StorageReads() {
            @Override
            public byte[] get(Table table, byte[] key) {
                return rows.get(table, key);
            }

            @Override
            public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
                rows.scan(table, from, to, (key, value) -> isWanted() && visitor.row(key, value));
                requireWanted();
            }

            @Override
            public void scanBriefly(Table table, byte[] from, byte[] to, BriefVisitor visitor) {
                rows.scanBriefly(table, from, to, (key, keySize, value, valueSize) ->
                        isWanted() && visitor.row(key, keySize, value, valueSize));
                requireWanted();
            }
        };
    }

    private boolean isWanted() {
        return !pins.stopped() && !givenUp.getAsBoolean();
    }

    private void requireWanted() {
        pins.requireRunning();
        if (givenUp.getAsBoolean()) {
            throw new KvException(ErrorCode.CANCELED);
        }
    }

    /// Lets compaction remove history from the index. From now on [#hashKv(long)] must not be
    /// called.
    public void releaseHistory() {
        if (pinned.compareAndSet(true, false)) {
            pins.unpin(position.compactRevision());
        }
    }

    @Override
    public void close() {
        if (open.compareAndSet(true, false)) {
            releaseHistory();
            rows.close();
        }
    }
}
