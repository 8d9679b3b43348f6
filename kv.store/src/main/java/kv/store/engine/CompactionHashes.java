package kv.store.engine;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The ten newest hashes and digests that compactions have computed. They are not stored, so a
/// restart loses them. Any thread; the lock of the instance guards the lists.
public final class CompactionHashes {

    private static final int MAX = 10;

    private final ArrayDeque<KvHash> hashes = new ArrayDeque<>();
    private final ArrayDeque<CompactionDigest> digests = new ArrayDeque<>();
    private final ArrayDeque<Long> withoutKeys = new ArrayDeque<>();
    /// The newest hashes that `HashKV` has computed.
    private final ArrayDeque<KvHash> requested = new ArrayDeque<>();
    /// Requested hashes that stand in for those of compactions. Members do not compare them,
    /// because only some members have them.
    private final ArrayDeque<KvHash> adopted = new ArrayDeque<>();

    /// @param hasKeys whether any key exists at the hash's revision
    synchronized void add(KvHash hash, boolean hasKeys) {
        add(hashes, hash);
        if (!hasKeys) {
            add(withoutKeys, hash.revision());
        }
    }

    synchronized void add(CompactionDigest digest) {
        add(digests, digest);
    }

    private static <T> void add(ArrayDeque<T> list, T newest) {
        if (list.size() == MAX) {
            list.removeFirst();
        }
        list.addLast(newest);
    }

    /// Remembers the result of a `HashKV`, in case a compaction at its revision follows.
    public synchronized void onRequested(KvHash hash) {
        requested.remove(hash);
        add(requested, hash);
    }

    /// Keeps the hash of a compaction that has computed none, if that hash was requested before.
    ///
    /// @param previous the previous compact revision, -1 for none
    synchronized void adoptRequested(long revision, long previous) {
        requested.stream()
                .filter(hash -> hash.revision() == revision && hash.compactRevision() == previous)
                .findAny().ifPresent(hash -> add(adopted, hash));
    }

    /// Whether there is neither a hash nor a digest.
    public synchronized boolean isEmpty() {
        return hashes.isEmpty() && digests.isEmpty();
    }

    /// The hashes that prove a difference, the newest first. Where no key exists, etcd's hash
    /// includes the rows that an earlier compaction has not deleted yet.
    public synchronized List<KvHash> comparable() {
        return hashes.reversed().stream().filter(hash ->
                hash.compactRevision() < 0 || !withoutKeys.contains(hash.revision())).toList();
    }

    /// All digests, the newest first.
    public synchronized List<CompactionDigest> digests() {
        return List.copyOf(digests.reversed());
    }

    /// The digest of the compaction at this revision.
    public synchronized Optional<CompactionDigest> digest(long compactRevision) {
        return digests.stream().filter(one -> one.compactRevision() == compactRevision).findFirst();
    }

    /// All hashes, the newest first.
    public synchronized List<KvHash> newestFirst() {
        return List.copyOf(hashes.reversed());
    }

    /// The hash of the compaction at this revision.
    public synchronized Optional<KvHash> find(long revision) {
        return Stream.concat(hashes.stream(), adopted.stream())
                .filter(hash -> hash.revision() == revision).findFirst();
    }
}
