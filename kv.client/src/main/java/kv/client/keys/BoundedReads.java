package kv.client.keys;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;

/// Reads many values in responses of a bounded size. etcd's API limits only the number of keys, so
/// a response that is too large is rejected unread, and the request is repeated with fewer keys.
/// A single key is read whatever its size. Stateless.
public final class BoundedReads {

    static final int MAX_RESPONSE_BYTES = 8 << 20;
    private static final long TARGET_PAGE_BYTES = MAX_RESPONSE_BYTES / 2;
    /// Large, because etcd builds each rejected response in its memory.
    private static final int SHRINK_FACTOR = 16;

    private BoundedReads() {
    }

    /// Reads one page, and adjusts the limit of `request` for the next page.
    ///
    /// @param request must have a limit
    /// @param maxKeys the highest limit for the next page
    static RangeResponse page(KeySpace keys, RangeRequest.Builder request, int maxKeys) {
        while (true) {
            int limit = (int) request.getLimit();
            try {
                RangeResponse page = bounded(keys, limit).range(request.build());
                long fittingKeys = TARGET_PAGE_BYTES * page.getKvsCount()
                        / Math.max(page.getSerializedSize(), 1);
                request.setLimit(Math.clamp(fittingKeys, 1, Math.min(2 * limit, maxKeys)));
                return page;
            } catch (KvException refusal) {
                request.setLimit(fewerKeysOrThrow(limit, refusal));
            }
        }
    }

    /// Reads the named keys in their order, not necessarily at one revision.
    ///
    /// @param names not more than the operations that a transaction may have
    /// @param pairs receives the default instance for a missing key
    public static void each(KeySpace keys, List<ByteString> names, Consumer<KeyValue> pairs) {
        each(keys, names, 0, pairs);
    }

    /// Like [#each(KeySpace, List, Consumer)], at a revision; 0 for the current one.
    public static void each(
            KeySpace keys, List<ByteString> names, long revision, Consumer<KeyValue> pairs) {
        int doneCount = 0;
        int limit = names.size();
        while (doneCount < names.size()) {
            limit = Math.min(limit, names.size() - doneCount);
            TxnResponse response;
            try {
                response = bounded(keys, limit)
                        .txn(readsOf(names.subList(doneCount, doneCount + limit), revision));
            } catch (KvException refusal) {
                limit = fewerKeysOrThrow(limit, refusal);
                continue;
            }
            for (ResponseOp operation : response.getResponsesList()) {
                List<KeyValue> found = operation.getResponseRange().getKvsList();
                pairs.accept(found.isEmpty() ? KeyValue.getDefaultInstance() : found.getFirst());
            }
            doneCount += limit;
        }
    }

    private static TxnRequest readsOf(List<ByteString> names, long revision) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (ByteString name : names) {
            request.addSuccess(RequestOp.newBuilder()
                    .setRequestRange(KeyRange.key(name).request().setRevision(revision)));
        }
        return request.build();
    }

    private static KeySpace bounded(KeySpace keys, int keyCount) {
        return keyCount == 1 ? keys : keys.withMaxResponseBytes(MAX_RESPONSE_BYTES);
    }

    /// Clients, proxies and servers word this error differently, so only its status is checked.
    private static int fewerKeysOrThrow(int keyCount, KvException refusal) {
        if (keyCount == 1 || refusal.status() != StatusCode.RESOURCE_EXHAUSTED) {
            throw refusal;
        }
        return Math.ceilDiv(keyCount, SHRINK_FACTOR);
    }
}
