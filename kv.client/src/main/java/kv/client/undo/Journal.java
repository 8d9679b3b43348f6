package kv.client.undo;

import com.google.protobuf.ByteString;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kv.client.copy.KeyWrite;
import kv.client.copy.Outcome;
import kv.client.copy.TreeCopy;
import kv.client.keys.KeyPrefix;
import kv.client.keys.KeyRange;

/// The writes of one action. The action's thread fills it; afterwards any thread may read it.
public final class Journal {

    /// The memory above which a journal gives up, so that its action cannot be undone.
    public static final long MAX_BYTES = 8 << 20;

    /// The revision of a write without a response.
    static final long UNKNOWN = -1;

    private static final int ENTRY_BYTES = 128;

    private final Optional<TreeCopy> copy;
    private final List<Deletion> deletions;
    private final Map<ByteString, Entry> entries = new LinkedHashMap<>();
    /// The positions of the keys that an undo has changed, in the order of its effects.
    private final BitSet undone = new BitSet();
    private long sizeBytes;

    /// A range of which a transaction has deleted all keys.
    public record Deletion(KeyRange range, long revision, long keyCount) {
    }

    /// One key of the action.
    ///
    /// @param outcome `REPLACED` also for a deleted key
    /// @param before the store's revision before the first write of the key
    /// @param revision the key's revision after the action: 0 for a deleted key, or [#UNKNOWN]
    /// @param after the revision of the action's last transaction with the key
    record Entry(ByteString key, Outcome outcome, long before, long revision, long after) {
    }

    private Journal(Optional<TreeCopy> copy, List<Deletion> deletions) {
        this.copy = copy;
        this.deletions = deletions.stream().filter(one -> one.keyCount() > 0).toList();
        copy.ifPresent(names -> sizeBytes += names.from().size() + names.to().size());
        this.deletions.forEach(one -> sizeBytes += bytesFor(one.range().start())
                + one.range().end().size() + one.keyCount() / Byte.SIZE);
    }

    /// An empty journal for a copy or a rename.
    public static Journal of(TreeCopy copy) {
        return new Journal(Optional.of(copy), List.of());
    }

    /// An empty journal for an import.
    public static Journal ofImport() {
        return new Journal(Optional.empty(), List.of());
    }

    /// The journal of a deletion.
    public static Journal of(List<Deletion> deletions) {
        return new Journal(Optional.empty(), deletions);
    }

    /// Joins this journal with that of a repetition, which has done the rest of the action.
    /// Returns only the later journal if it belongs to another action.
    public Journal followedBy(Journal later) {
        if (!copy.equals(later.copy) || !deletions.isEmpty() || !later.deletions.isEmpty()) {
            return later;
        }
        var both = new Journal(copy, List.of());
        both.sizeBytes = sizeBytes + later.sizeBytes;
        if (both.isComplete()) {
            both.entries.putAll(entries);
            both.entries.putAll(later.entries);
        }
        return both;
    }

    /// The memory that a journal needs for a key.
    public static long bytesFor(ByteString key) {
        return ENTRY_BYTES + key.size();
    }

    /// Records a transaction; see [kv.client.copy.Outcomes#onTransaction].
    public void add(List<KeyWrite> writes, OptionalLong revision) {
        long at = revision.orElse(UNKNOWN);
        for (KeyWrite write : writes) {
            boolean unchanged = write.outcome() == Outcome.SAME && at != UNKNOWN;
            // A copy, because the name may share the bytes of a whole response.
            ByteString key = ByteString.copyFrom(write.key().toByteArray());
            sizeBytes += bytesFor(key);
            long left = unchanged ? write.earlierRevision() : at;
            entries.merge(key, new Entry(key, write.outcome(), at - 1, left, at),
                    (first, again) -> merged(first, again, write.earlierRevision()));
        }
        if (!isComplete()) {
            entries.clear();
        }
    }

    /// Two writes of a key count as one, unless another client has written it in between.
    private static Entry merged(Entry first, Entry again, long revisionBetween) {
        boolean asOne = revisionBetween == first.revision()
                && (first.outcome() != Outcome.SAME || again.outcome() == Outcome.SAME);
        return !asOne ? again : new Entry(
                first.key(), first.outcome(), first.before(), again.revision(), again.after());
    }

    /// Whether all writes fit, so that the action can be undone.
    public boolean isComplete() {
        return sizeBytes <= MAX_BYTES;
    }

    /// Whether the action has written nothing.
    public boolean isEmpty() {
        return isComplete() && entries.isEmpty() && deletions.isEmpty();
    }

    /// The memory that the journal takes.
    public long sizeBytes() {
        return isComplete() ? sizeBytes
                : copy.map(names -> names.from().size() + names.to().size()).orElse(0);
    }

    /// The common beginning of all keys.
    public ByteString prefix() {
        return Stream.concat(entries.keySet().stream(),
                        deletions.stream().map(one -> one.range().start()))
                .reduce(KeyPrefix::common).orElse(ByteString.EMPTY);
    }

    /// Notes that an undo has changed the key at a position among its effects. Any thread.
    public synchronized void markUndone(int position) {
        undone.set(position);
    }

    /// Whether an earlier run of the undo has changed the key at this position. Any thread.
    public synchronized boolean wasUndone(int position) {
        return undone.get(position);
    }

    Collection<Entry> entries() {
        return entries.values();
    }

    Optional<TreeCopy> copy() {
        return copy;
    }

    List<Deletion> deletions() {
        return deletions;
    }
}
