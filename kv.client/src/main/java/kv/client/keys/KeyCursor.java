package kv.client.keys;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;

/// A position among the keys of a range at one revision. Reads the keys without their values, in
/// pages, and does not read what is skipped beyond a page. Used by one thread.
final class KeyCursor {

    private static final int MIN_KEYS = 32;
    private static final int MAX_KEYS = 4_096;
    private static final int GROWTH = 4;
    /// After a skip of so many keys, a large page would probably be skipped too.
    private static final int LONG_SKIP_KEYS = 1_024;
    private static final ByteString NO_END = KeyPrefix.end(ByteString.EMPTY);

    private final KeySpace keys;
    private final RangeRequest.Builder request;
    private final Deque<KeyValue> page = new ArrayDeque<>();
    private long keysAfterPage;
    private boolean more = true;

    /// @param revision the revision to read; 0 for the current one
    KeyCursor(KeySpace keys, KeyRange range, long revision) {
        this(keys, range.request().setKeysOnly(true).setLimit(MIN_KEYS).setRevision(revision));
    }

    private KeyCursor(KeySpace keys, RangeRequest.Builder request) {
        this.keys = keys;
        this.request = request;
    }

    /// Returns a cursor that is skipped to `key`, and only good for a look at that position.
    KeyCursor branchAt(ByteString key) {
        var branch = new KeyCursor(keys, request.clone().setKey(key).setLimit(1));
        branch.more = more && !key.equals(NO_END);
        long remainingCount = page.size() + keysAfterPage;
        for (KeyValue pair : page) {
            remainingCount--;
            if (!isBefore(pair, key)) {
                branch.page.add(pair);
                branch.keysAfterPage = remainingCount;
                break;
            }
        }
        return branch;
    }

    private static boolean isBefore(KeyValue pair, ByteString key) {
        return key.equals(NO_END)
                || ByteString.unsignedLexicographicalComparator().compare(pair.getKey(), key) < 0;
    }

    /// The revision of the keys; 0 before the first read if none was requested.
    long revision() {
        return request.getRevision();
    }

    /// The key at the position; empty at the end.
    Optional<KeyValue> peek() {
        if (page.isEmpty() && more) {
            read();
        }
        return Optional.ofNullable(page.peek());
    }

    /// The number of keys from the position on.
    long remainingCount() {
        return peek().isEmpty() ? 0 : page.size() + keysAfterPage;
    }

    /// Moves forward to the first key that is not below `key`; to the end for a zero byte.
    void skipTo(ByteString key) {
        more &= !key.equals(NO_END);
        while (!page.isEmpty() && isBefore(page.element(), key)) {
            page.remove();
        }
        request.setKey(key);
    }

    private void read() {
        RangeResponse found = keys.range(request.build());
        if (request.getRevision() == 0) {
            request.setRevision(found.getHeader().getRevision());
        }
        request.setLimit(keysAfterPage - found.getCount() >= LONG_SKIP_KEYS
                ? MIN_KEYS : Math.min(GROWTH * request.getLimit(), MAX_KEYS));
        page.addAll(found.getKvsList());
        keysAfterPage = found.getCount() - found.getKvsCount();
        more = found.getMore();
    }
}
