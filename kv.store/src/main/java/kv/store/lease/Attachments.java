package kv.store.lease;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.index.IndexLoader;
import kv.store.index.IndexRoot;
import kv.store.index.KeyIndex;
import kv.store.index.VersionSorter;
import kv.store.memory.HeapFootprint;
import kv.store.schema.BigEndian;

/// The keys of all leases, packed in the same way as the key index. An entry of this index is the
/// id of a lease followed by an attached key. Changed by kvd-apply only; any thread may read. The
/// instance's lock protects all fields, and is held only for a short time.
final class Attachments {

    /// One leaf of the index is compacted whenever entries of this total size were removed. That
    /// is less than a leaf contains, so the compactions outpace the removals.
    private static final int REMOVED_BYTES = 4 << 10;
    /// Number of leaves that are compacted for a key that fills a leaf alone.
    private static final int MAX_LEAVES = 4;
    /// The size of an entry with its two versions, apart from the key.
    private static final int ENTRY_BYTES = 40;
    /// The compactions have passed all leaves before one entry in this many is removed.
    private static final int TOMBSTONE_SHARE = 4;
    private static final int DRAINED_AT_ONCE = 1024;

    private final KeyIndex index;
    /// The keys whose leases did not exist at the restore, as in the data of older servers. They
    /// count as keys without a lease.
    private final Set<ByteBuffer> orphans = new HashSet<>();
    private long revision;
    private int removedBytes;
    private byte[] compacted = new byte[0];
    private boolean released;

    /// The key index of the attachments and its newest revision.
    record State(IndexRoot root, long revision) {

        byte[] forEachKey(long lease, byte[] from, long limit, Consumer<byte[]> action) {
            IndexCursor cursor = root.cursor(entry(lease, from), end(lease));
            long passed = 0;
            while (cursor.next()) {
                if (cursor.existsAt(revision)) {
                    byte[] entry = cursor.key();
                    byte[] key = Arrays.copyOfRange(entry, Long.BYTES, entry.length);
                    action.accept(key);
                    if (++passed == limit) {
                        return key;
                    }
                }
            }
            return null;
        }
    }

    /// Collects the keys of a restored key index that have a lease.
    ///
    /// @param sortBytes memory for sorting them
    Attachments(KeyIndex keys, LongPredicate leaseExists, long sortBytes) {
        IndexLoader loader = new IndexLoader(sortBytes);
        VersionSorter sorter = loader.sorter();
        keys.forEachLeased(key -> {
            if (leaseExists.test(key.lease())) {
                sorter.add(attached(key.lease(), key.key()));
            } else {
                orphans.add(ByteBuffer.wrap(key.key()));
            }
        });
        sorter.flush();
        index = loader.finish();
    }

    synchronized boolean isOrphan(byte[] key) {
        return !orphans.isEmpty() && orphans.contains(ByteBuffer.wrap(key));
    }

    /// Notes that a key changes, and returns whether it was an orphan.
    synchronized boolean removeOrphan(byte[] key) {
        return !orphans.isEmpty() && orphans.remove(ByteBuffer.wrap(key));
    }

    synchronized void add(long lease, byte[] key) {
        revision++;
        index.add(attached(lease, key));
    }

    synchronized void remove(long lease, byte[] key) {
        revision++;
        index.add(new Hit(entry(lease, key), revision, 0, 0, 0, 0));
        removedBytes += ENTRY_BYTES + Math.min(key.length, MAX_LEAVES * REMOVED_BYTES);
        for (; removedBytes >= REMOVED_BYTES; removedBytes -= REMOVED_BYTES) {
            compacted = index.compact(compacted, revision);
            compacted = compacted == null ? new byte[0] : compacted;
        }
    }

    /// Passes the keys that a lease has now to `action`, in byte order.
    void forEachKey(long lease, Consumer<byte[]> action) {
        forEachKey(lease, new byte[0], Long.MAX_VALUE, action);
    }

    /// Passes the keys of a lease to `action`, which must detach each. Looks them up a few at a
    /// time, because a cursor would keep the replaced leaves in memory.
    void drain(long lease, Consumer<byte[]> action) {
        byte[] from = new byte[0];
        while (from != null) {
            from = forEachKey(lease, from, DRAINED_AT_ONCE, action);
        }
    }

    /// @return the last key if there were `limit` of them, otherwise null
    byte[] forEachKey(long lease, byte[] from, long limit, Consumer<byte[]> action) {
        return state().forEachKey(lease, from, limit, action);
    }

    synchronized HeapFootprint footprint() {
        return new HeapFootprint(index.heapBytes(),
                index.neededBytes(index.current().liveKeys() / TOMBSTONE_SHARE));
    }

    synchronized void tighten(boolean tight) {
        index.tighten(tight);
    }

    /// Forgets all keys. Later reads are refused, because a lease without keys would be a wrong
    /// answer, and would pass every check of permissions.
    synchronized void release() {
        released = true;
        index.release();
    }

    /// Number of keys that are attached to a lease.
    int count(long lease) {
        State state = state();
        return state.root.count(BigEndian.of(lease), end(lease), state.revision);
    }

    synchronized State state() {
        if (released) {
            throw new KvException(StatusCode.UNAVAILABLE,
                    "the member is loading a snapshot: try again, or use another member");
        }
        return new State(index.freeze(), revision);
    }

    private Hit attached(long lease, byte[] key) {
        return new Hit(entry(lease, key), revision, 0, 1, revision, 0);
    }

    private static byte[] entry(long lease, byte[] key) {
        byte[] entry = new byte[Long.BYTES + key.length];
        BigEndian.put(entry, 0, lease);
        System.arraycopy(key, 0, entry, Long.BYTES, key.length);
        return entry;
    }

    /// The end of a lease's range in the index, which is the start of the next lease's range; null
    /// for the highest lease id.
    private static byte[] end(long lease) {
        return lease == -1 ? null : BigEndian.of(lease + 1);
    }
}
