package kv.store.mvcc;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kv.api.spi.storage.Slice;
import kv.store.engine.SnapshotSizeEstimate;
import kv.store.index.Hit;
import kv.store.quota.QuotaCounter;
import kv.store.range.Interval;
import kv.store.range.KeyReads;
import kv.store.rows.PendingBatch;
import kv.store.rows.RevisionSplitter;
import kv.store.schema.KeyValueCodec;

/// The key changes of one log entry. They share a main revision and have sub revisions in the order
/// of the changes. Confined to kvd-apply.
///
/// An entry whose rows are more than a batch passes them to kvd-engine in parts, and waits for it.
/// The size of a batch differs between members, but changes nothing in the result.
final class Changes {

    private static final int DELETED_AT_ONCE = 256;
    /// Long keys may share nearly all their bytes in the index, but not in a list.
    private static final int KEY_BYTES_AT_ONCE = 256 << 10;

    private final StoreState state;
    private final RevisionSplitter parts;
    private final LiveKeyChecksums checksums;
    private final QuotaCounter quotas;
    private final SnapshotSizeEstimate snapshotSize;
    private LargeEntryHooks store;
    private long main;
    private long subs;
    private long writtenBytes;

    Changes(StoreState state, QuotaCounter quotas, SnapshotSizeEstimate snapshotSize) {
        this.snapshotSize = snapshotSize;
        this.quotas = quotas;
        this.state = state;
        parts = new RevisionSplitter(state.batches);
        checksums = LiveKeyChecksums.of(
                state.index, state.batches.open().consistentIndex(), state.revision);
    }

    /// Begins the changes of a log entry.
    void begin(long index, long term, LargeEntryHooks ifLong) {
        parts.begin(index, term);
        store = ifLong;
        main = state.revision + 1;
        subs = 0;
    }

    /// Ends the changes of a log entry. The store's revision increases if the entry has changed a
    /// key.
    void end() {
        if (parts.end()) {
            store.awaitEngine(state.batches::drained);
        }
        state.revision = revision();
        checksums.onApplied(state.batches.open().consistentIndex(), state.revision);
    }

    /// The revision at which the current entry reads: its own once it has changed a key, before
    /// that the previous one.
    long revision() {
        return subs == 0 ? main - 1 : main;
    }

    /// The weight of the changes of all entries so far.
    long writtenBytes() {
        return writtenBytes;
    }

    /// The checksums of the live keys, which every change updates. Any thread.
    LiveKeyChecksums checksums() {
        return checksums;
    }

    /// Reads the state that includes the changes made so far.
    KeyReads reads() {
        return state.reads(revision());
    }

    /// The newest version of a key, or null if the key does not exist.
    Hit find(byte[] key) {
        return state.index.find(key);
    }

    /// Sets a key.
    ///
    /// @param found the result of [#find] for the key
    /// @param lease an existing lease, 0 for none
    void put(byte[] key, Hit found, ByteString value, long lease) {
        long version = found == null ? 1 : found.version() + 1;
        long create = found == null ? main : found.create();
        KeyValueCodec.Stamp stamp = new KeyValueCodec.Stamp(create, main, version, lease);
        Slice row = write(key, stamp, value, false);
        int checksum = Hit.checksum(row.array(), row.offset(), row.length());
        add(new Hit(key, main, subs, version, create, lease, row.length(), checksum), found);
    }

    /// Makes the changes of this entry those of a later revision, and writes the row without a key
    /// with which etcdutl raises the revision. A batch has no gaps, so no key may have changed
    /// since the state was loaded.
    void skipTo(long revision) {
        main = revision;
        byte[] noKey = new byte[0];
        write(noKey, KeyValueCodec.Stamp.TOMBSTONE, ByteString.EMPTY, false);
        add(new Hit(noKey, main, subs, 1, 0, 0), null);
        state.revision = revision;
    }

    /// Deletes the keys of a range. They are looked up a few at a time, because a cursor is not
    /// valid after a change of the index.
    ///
    /// @param before receives each group of keys before it is deleted
    /// @return the number of deleted keys
    long delete(Interval range, Consumer<List<Hit>> before) {
        long deleted = 0;
        for (Interval rest = range; rest != null; ) {
            List<Hit> hits = new ArrayList<>();
            rest = collect(rest, hits);
            before.accept(hits);
            for (Hit hit : hits) {
                write(hit.key(), KeyValueCodec.Stamp.TOMBSTONE, ByteString.EMPTY, true);
                add(new Hit(hit.key(), main, subs, 0, 0, 0), hit);
            }
            deleted += hits.size();
        }
        return deleted;
    }

    /// Adds the first keys of a range to `hits`.
    ///
    /// @return the rest of the range; null if it has no more keys
    private Interval collect(Interval range, List<Hit> hits) {
        long[] keyBytes = new long[1];
        boolean all = reads().allMatch(range, hit -> {
            hits.add(hit);
            keyBytes[0] += hit.key().length;
            return hits.size() < DELETED_AT_ONCE && keyBytes[0] < KEY_BYTES_AT_ONCE;
        });
        return all || range.single() ? null
                : new Interval(Interval.after(hits.getLast().key()), range.to(), false);
    }

    /// Writes a row.
    ///
    /// @return its value
    private Slice write(
            byte[] key, KeyValueCodec.Stamp stamp, ByteString value, boolean tombstone) {
        if (subs > 0) {
            releaseMemory();
        }
        PendingBatch batch = state.batches.open();
        int size = KeyValueCodec.sizeOf(key, stamp, value.size());
        int room = batch.reserve(main, subs, tombstone, size);
        KeyValueCodec.write(batch.chunk(), room, key, stamp, value);
        return new Slice(batch.chunk(), room, size);
    }

    /// Limits the memory of the changes so far. Called between two of them.
    private void releaseMemory() {
        if (parts.isPartFull()) {
            parts.sealPart(main, subs - 1);
            store.awaitEngine(() -> !state.batches.backlogged());
            store.renewView();
        }
    }

    /// Adds a version of a key to the key index, and attaches the key to the lease of this version.
    ///
    /// @param previous the key's version before this change; null if the key did not exist
    private void add(Hit version, Hit previous) {
        long lease = 0;
        if (previous != null) {
            lease = previous.lease();
            checksums.remove(previous);
        }
        checksums.add(version);
        quotas.onChange(previous, version);
        state.index.add(version);
        writtenBytes += version.weightBytes(version.key().length);
        snapshotSize.onWrite(version);
        state.lessor.move(version.key(), lease, version.lease());
        subs++;
    }
}
