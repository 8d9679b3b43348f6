package kv.client.leases;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.access.ReadableKeys;
import kv.client.keys.BoundedReads;
import kv.client.keys.KeyRange;
import kv.client.keys.KeySearch;
import kv.client.keys.KeySpace;

/// Finds the locks and elections among the keys that a user may read, a page of keys at a time.
///
/// No table lists them, so it reads the names of all keys, and then the leases of those that end
/// like an ID. Used by one thread, which blocks.
public final class LockSearch {

    /// Below the default of `--max-txn-ops`.
    private static final int KEYS_PER_READ = 100;
    private static final Pattern ID_AT_END = Pattern.compile("/-?[0-9a-f]{1,16}\\z");
    private static final int MAX_END_BYTES = 18;
    private static final ByteString SLASH = ByteString.copyFromUtf8("/");

    private final KeySpace keys;
    private final ReadableKeys readable;
    private final KeySearch candidates;
    private final Set<ByteString> names = new HashSet<>();
    private boolean hasSkipped;

    /// @param rights returns the ranges that the user may read; called only after a refusal
    /// @param prefix the beginning of the keys to search
    public LockSearch(KeySpace keys, Supplier<List<KeyRange>> rights, ByteString prefix) {
        this.keys = keys;
        readable = new ReadableKeys(keys, rights);
        candidates = new KeySearch(readable,
                KeyRange.prefix(prefix).request().setKeysOnly(true).build(),
                LockSearch::endsLikeAnId, key -> false);
    }

    private static boolean endsLikeAnId(ByteString key) {
        return ID_AT_END.matcher(key.substring(Math.max(0, key.size() - MAX_END_BYTES))
                .toString(StandardCharsets.ISO_8859_1)).find();
    }

    /// Whether keys remain to be searched.
    public boolean hasMore() {
        return candidates.hasMore();
    }

    /// The number of keys that were searched.
    public long searchedCount() {
        return candidates.searchedCount();
    }

    /// Whether locks may be missing, because the user may not read all keys.
    public boolean isNarrowed() {
        return readable.isNarrowed() || hasSkipped;
    }

    /// Searches the next page of keys, and returns the names that no earlier page had.
    public List<ByteString> nextNames() {
        List<ByteString> found = new ArrayList<>();
        readPairs(candidates.next(Integer.MAX_VALUE), 0,
                pair -> LockKeys.nameOf(pair.getKey(), pair.getLease()).filter(names::add)
                        .ifPresent(found::add));
        return found;
    }

    /// Reads a queue as its clients do: all keys below the name, the oldest first.
    ///
    /// @param limit the most keys to return; 0 for all
    /// @return empty if the lock is free by now, or if the user may read only a part of the queue,
    ///     which does not tell the holder
    public Optional<LockQueueView> queue(ByteString name, int limit) {
        RangeResponse queued;
        try {
            queued = keys.range(KeyRange.prefix(name.concat(SLASH)).request().setKeysOnly(true)
                    .setSortTarget(RangeRequest.SortTarget.CREATE)
                    .setSortOrder(RangeRequest.SortOrder.ASCEND).setLimit(limit).build());
        } catch (KvException refusal) {
            if (refusal.status() != StatusCode.PERMISSION_DENIED) {
                throw refusal;
            }
            hasSkipped = true;
            return Optional.empty();
        }
        List<KeyValue> first = new ArrayList<>();
        readPairs(queued.getKvsList().stream().map(KeyValue::getKey).toList(),
                queued.getHeader().getRevision(), first::add);
        return first.isEmpty() ? Optional.empty()
                : Optional.of(new LockQueueView(name, queued.getCount(), List.copyOf(first)));
    }

    /// A read of only keys has no leases since etcd 3.7.
    private void readPairs(List<ByteString> wanted, long revision, Consumer<KeyValue> pairs) {
        for (int from = 0; from < wanted.size(); from += KEYS_PER_READ) {
            BoundedReads.each(keys,
                    wanted.subList(from, Math.min(from + KEYS_PER_READ, wanted.size())), revision,
                    pairs);
        }
    }
}
