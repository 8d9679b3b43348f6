package kv.client.undo;

import com.google.protobuf.ByteString;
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
    private final List<KeyRange> deletedRanges;
    private final long deletionRevision;
    private final Map<ByteString, Entry> entries = new LinkedHashMap<>();
    private long sizeBytes;

    /// One key of the action.
    ///
    /// @param outcome `REPLACED` also for a deleted key
    /// @param before the store's revision before the first write of the key
    /// @param revision the key's revision after the action: 0 for a deleted key, or [#UNKNOWN]
    record Entry(ByteString key, Outcome outcome, long before, long revision) {
    }

    private Journal(Optional<TreeCopy> copy, List<KeyRange> deletedRanges, long deletionRevision) {
        this.copy = copy;
        this.deletedRanges = List.copyOf(deletedRanges);
        this.deletionRevision = deletionRevision;
        deletedRanges.forEach(range -> sizeBytes += bytesFor(range.start().concat(range.end())));
    }

    /// An empty journal for a copy or a rename.
    public static Journal of(TreeCopy copy) {
        return new Journal(Optional.of(copy), List.of(), 0);
    }

    /// An empty journal for an import.
    public static Journal ofImport() {
        return new Journal(Optional.empty(), List.of(), 0);
    }

    /// The journal of a transaction that has deleted all keys of these ranges.
    public static Journal ofDeletion(List<KeyRange> ranges, long revision) {
        return new Journal(Optional.empty(), ranges, revision);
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
            long after = unchanged ? write.earlierRevision() : at;
            entries.merge(key, new Entry(key, write.outcome(), at - 1, after),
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
        return asOne
                ? new Entry(first.key(), first.outcome(), first.before(), again.revision()) : again;
    }

    /// Whether all writes fit, so that the action can be undone.
    public boolean isComplete() {
        return sizeBytes <= MAX_BYTES;
    }

    /// The memory that the journal takes; 0 if the action has written nothing.
    public long sizeBytes() {
        return sizeBytes;
    }

    /// The common beginning of all keys.
    public ByteString prefix() {
        return Stream.concat(entries.keySet().stream(), deletedRanges.stream().map(KeyRange::start))
                .reduce(KeyPrefix::common).orElse(ByteString.EMPTY);
    }

    Collection<Entry> entries() {
        return entries.values();
    }

    Optional<TreeCopy> copy() {
        return copy;
    }

    List<KeyRange> deletedRanges() {
        return deletedRanges;
    }

    long deletionRevision() {
        return deletionRevision;
    }
}
