package kv.client.usage;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import kv.api.KvException;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.call.Caller;
import kv.client.history.PastEvents;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySpace;
import kv.client.keys.PagedRange;
import kv.client.keys.Separator;

/// How many bytes of each folder are current values, and how many are history: the replaced and
/// deleted values that a compaction would remove. Both are the bytes of keys and values, without
/// what a storage engine adds or saves. Immutable.
///
/// @param total all keys that were read
/// @param folders the folders below the prefix, in the order of their names, also those that were
///     deleted
/// @param hasMoreFolders whether there are more folders than those listed; their bytes count in
///     their parent folders
/// @param longestHistories the keys with the most history, each with the bytes of its history,
///     which may be undercounted
/// @param largestKeys the keys with the largest current values
public record FolderSpaceUsage(Folder total, List<Folder> folders, boolean hasMoreFolders,
        List<ChangeCounts.Count> longestHistories, List<LargestKeys.Size> largestKeys) {

    private static final int MAX_FOLDERS = 10_000;
    private static final int MAX_COUNTED_KEYS = 10_000;
    private static final int TOP_KEY_COUNT = 5;

    /// The space that a folder takes, including its subfolders.
    ///
    /// @param keyCount the number of current keys
    public record Folder(ByteString name, long keyCount, long valueBytes, long historyBytes) {

        private Folder plus(Folder more) {
            return new Folder(name, keyCount + more.keyCount, valueBytes + more.valueBytes,
                    historyBytes + more.historyBytes);
        }
    }

    /// Which folders to add up.
    ///
    /// @param prefix the common prefix of the keys
    /// @param depth the number of folder levels below the prefix
    public record Scope(ByteString prefix, Separator separator, int depth) {
    }

    /// Reads all values and all changes of the keys. The caller blocks.
    ///
    /// @param progress receives the bytes that were added up so far
    /// @throws KvException if the server refuses
    public static FolderSpaceUsage read(Caller caller, Scope scope, LongConsumer progress) {
        return read(caller, scope, List.of(KeyRange.prefix(scope.prefix())), progress);
    }

    /// Like [#read(Caller, Scope, LongConsumer)], for some parts of the prefix.
    ///
    /// @param parts ranges that do not overlap, such as those that a user may read
    public static FolderSpaceUsage read(
            Caller caller, Scope scope, List<KeyRange> parts, LongConsumer progress) {
        Sums sums = new Sums(scope, progress);
        ChangeCounts histories = new ChangeCounts(MAX_COUNTED_KEYS);
        var largest = new LargestKeys(TOP_KEY_COUNT);
        for (KeyRange part : parts) {
            PastEvents events = new PastEvents(caller, part, 0);
            events.read(1, true, event -> {
                ByteString key = event.getKv().getKey();
                long bytes = bytes(event.getPrevKv())
                        + (event.getType() == Event.EventType.DELETE ? key.size() : 0);
                if (bytes > 0) {
                    histories.add(key, bytes);
                    sums.add(new Folder(key, 0, 0, bytes));
                }
            });
            new PagedRange(KeySpace.of(caller), part, events.lastRevision())
                    .forEachRemaining(one -> {
                        sums.add(new Folder(one.getKey(), 1, bytes(one), 0));
                        largest.add(one);
                    });
        }
        return new FolderSpaceUsage(sums.total, List.copyOf(sums.folders.values()),
                sums.hasMoreFolders, histories.top(TOP_KEY_COUNT), largest.sizes());
    }

    private static long bytes(KeyValue pair) {
        return (long) pair.getKey().size() + pair.getValue().size();
    }

    /// Whether a compaction would release more than all current values take.
    public boolean isMostlyHistory() {
        return total.historyBytes() > total.valueBytes();
    }

    private static final class Sums {

        private final Scope scope;
        private final LongConsumer progress;
        private final Map<ByteString, Folder> folders =
                new TreeMap<>(ByteString.unsignedLexicographicalComparator());
        private Folder total;
        private boolean hasMoreFolders;

        Sums(Scope scope, LongConsumer progress) {
            this.scope = scope;
            this.progress = progress;
            total = new Folder(scope.prefix(), 0, 0, 0);
        }

        /// Adds the bytes of a key to each folder above it.
        void add(Folder key) {
            total = total.plus(key);
            progress.accept(total.valueBytes() + total.historyBytes());
            int above = scope.separator().folderLength(key.name(), scope.prefix());
            for (int level = 0; level < scope.depth(); level++) {
                ByteString name = scope.separator().level(key.name(), above);
                if (!scope.separator().continues(name, above)) {
                    return;
                }
                if (folders.size() == MAX_FOLDERS && !folders.containsKey(name)) {
                    hasMoreFolders = true;
                    return;
                }
                folders.put(name, folders.getOrDefault(name, new Folder(name, 0, 0, 0)).plus(key));
                above = name.size();
            }
        }
    }
}
