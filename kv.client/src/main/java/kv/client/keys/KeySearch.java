package kv.client.keys;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;

/// Finds the keys whose names or values contain a text. It reads a page at a time, so that callers
/// can show progress or stop. Used by one thread.
public final class KeySearch {

    private static final int KEYS_ONLY_PAGE_SIZE = 5_000;
    private static final int VALUES_PAGE_SIZE = 200;
    private static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

    private final KeySpace keys;
    private final RangeRequest.Builder request;
    private final int maxPageKeys;
    private final Predicate<ByteString> matcher;
    private final Predicate<ByteString> hidden;
    private ByteString lastKey = ByteString.EMPTY;
    private long searchedCount;
    private boolean hasMore = true;

    /// @param range the keys and their revision; with `keys_only`, only names are searched
    /// @param matcher tests a name or a value; see [SearchText]
    /// @param hidden the keys whose values must not be searched
    public KeySearch(KeySpace keys, RangeRequest range, Predicate<ByteString> matcher,
            Predicate<ByteString> hidden) {
        this.keys = keys;
        this.maxPageKeys = range.getKeysOnly() ? KEYS_ONLY_PAGE_SIZE : VALUES_PAGE_SIZE;
        this.request = range.toBuilder().setLimit(maxPageKeys);
        this.matcher = matcher;
        this.hidden = hidden;
    }

    /// Makes the search continue after this key.
    public void skipTo(ByteString key) {
        lastKey = key;
    }

    /// Searches the next page, up to a number of matches.
    public List<ByteString> next(int most) {
        return next(most, () -> false);
    }

    /// Like [#next(int)], but also stops after any key once the time is up.
    public List<ByteString> next(int most, BooleanSupplier isTimeUp) {
        if (!lastKey.isEmpty()) {
            request.setKey(lastKey.concat(ZERO_BYTE));
        }
        RangeResponse page = BoundedReads.page(keys, request, maxPageKeys);
        Iterator<KeyValue> pairs = page.getKvsList().iterator();
        List<ByteString> found = new ArrayList<>();
        while (pairs.hasNext() && found.size() < most) {
            KeyValue pair = pairs.next();
            lastKey = pair.getKey();
            searchedCount++;
            if (matcher.test(lastKey) || matchesValue(pair)) {
                found.add(lastKey);
            }
            if (isTimeUp.getAsBoolean()) {
                break;
            }
        }
        hasMore = pairs.hasNext() || page.getMore();
        return found;
    }

    /// A hidden value never reaches the matcher, whose duration could reveal something of it.
    private boolean matchesValue(KeyValue pair) {
        return !request.getKeysOnly() && !hidden.test(pair.getKey())
                && matcher.test(pair.getValue());
    }

    /// Whether keys remain to be searched.
    public boolean hasMore() {
        return hasMore;
    }

    /// The last key that was searched.
    public ByteString lastKey() {
        return lastKey;
    }

    /// The number of keys that were searched.
    public long searchedCount() {
        return searchedCount;
    }
}
