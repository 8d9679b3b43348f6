package kv.client.keys;

import com.google.protobuf.ByteString;
import java.util.Iterator;
import java.util.NoSuchElementException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.mvccpb.KeyValue;

/// Reads all keys with a prefix and their values in pages, so that a large key space needs little
/// memory. All pages have the same revision. Used by one thread.
public final class PagedRange implements Iterator<KeyValue> {

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final int FIRST_KEYS = 100;
    private static final int MAX_KEYS = 5_000;

    private final KeySpace keys;
    private final RangeRequest.Builder request;
    private Iterator<KeyValue> page;
    private boolean more;
    private final long total;
    private final long cluster;

    /// Reads the first page.
    ///
    /// @param prefix the beginning of the keys; empty for all keys
    /// @param revision the revision to read; 0 for the current one
    public PagedRange(KeySpace keys, ByteString prefix, long revision) {
        this(keys, KeyRange.prefix(prefix), revision);
    }

    /// Reads the first page of any range.
    public PagedRange(KeySpace keys, KeyRange range, long revision) {
        this.keys = keys;
        request = range.request().setRevision(revision).setLimit(FIRST_KEYS);
        RangeResponse first = read();
        total = first.getCount();
        cluster = first.getHeader().getClusterId();
        request.setRevision(revision == 0 ? first.getHeader().getRevision() : revision);
    }

    /// The revision of all pages.
    public long revision() {
        return request.getRevision();
    }

    /// The number of keys.
    public long total() {
        return total;
    }

    /// The id of the cluster.
    public long cluster() {
        return cluster;
    }

    private RangeResponse read() {
        RangeResponse answer = BoundedReads.page(keys, request, MAX_KEYS);
        page = answer.getKvsList().iterator();
        more = answer.getMore();
        if (more) {
            request.setKey(answer.getKvs(answer.getKvsCount() - 1).getKey().concat(ZERO));
        }
        return answer;
    }

    @Override
    public boolean hasNext() {
        if (!page.hasNext() && more) {
            read();
        }
        return page.hasNext();
    }

    @Override
    public KeyValue next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return page.next();
    }
}
