package kv.server.telemetry;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.store.mvcc.RequestChecks;

/// Describes the span of a request's execution, with the name and the attributes that etcd uses for
/// this type of request.
///
/// @param name the span's name, such as `put`
/// @param attributes the attributes, in etcd's order
record Execution(String name, Map<String, Object> attributes) {

    /// Maximum length of a key in a span; the rest is omitted. Spans wait for the collector, so
    /// long keys could fill the heap.
    private static final int MAX_KEY_BYTES = 1_024;

    /// Describes a request; empty for types that etcd does not trace.
    ///
    /// @param streamed whether the response is a stream
    static Optional<Execution> of(MessageLite request, boolean streamed) {
        return Optional.ofNullable(switch (request) {
            case RangeRequest range -> range(range, streamed);
            case PutRequest put -> with("put", "key", text(put.getKey()));
            case DeleteRangeRequest delete -> with("delete_range",
                    "range_begin", text(delete.getKey()),
                    "range_end", text(delete.getRangeEnd()));
            case TxnRequest txn -> txn(txn);
            case CompactionRequest compaction -> with("compact",
                    "is_physical", compaction.getPhysical(), "rev", compaction.getRevision());
            case LeaseGrantRequest grant ->
                    with("lease_grant", "id", grant.getID(), "ttl", grant.getTTL());
            case LeaseRevokeRequest revoke -> with("lease_revoke", "id", revoke.getID());
            case LeaseKeepAliveRequest renewal -> with("lease_renew", "id", renewal.getID());
            case WatchRequest watch when watch.hasCreateRequest() ->
                    watch(watch.getCreateRequest());
            default -> null;
        });
    }

    private static String text(ByteString key) {
        return key.substring(0, Math.min(key.size(), MAX_KEY_BYTES)).toStringUtf8();
    }

    private static Execution with(String name, Object... pairs) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            attributes.put((String) pairs[i], pairs[i + 1]);
        }
        return new Execution(name, attributes);
    }

    private static Execution range(RangeRequest range, boolean streamed) {
        Execution execution = with(streamed ? "range_streaming" : "range",
                "range_begin", text(range.getKey()),
                "range_end", text(range.getRangeEnd()),
                "rev", range.getRevision(), "limit", range.getLimit(),
                "count_only", range.getCountOnly());
        if (!streamed) {
            execution.attributes().put("keys_only", range.getKeysOnly());
        }
        return execution;
    }

    private static Execution txn(TxnRequest txn) {
        List<RequestOp> success = txn.getSuccessList();
        RequestOp first = success.isEmpty() ? RequestOp.getDefaultInstance() : success.getFirst();
        return with("txn",
                "compare_first_key", txn.getCompareCount() == 0
                        ? "" : text(txn.getCompare(0).getKey()),
                "success_first_key", key(first),
                "success_first_type", type(first),
                "success_first_lease", success.stream().filter(RequestOp::hasRequestPut)
                        .findFirst().map(put -> put.getRequestPut().getLease()).orElse(0L),
                "compare_len", txn.getCompareCount(),
                "success_len", success.size(),
                "failure_len", txn.getFailureCount(),
                "read_only", RequestChecks.readOnly(txn));
    }

    private static String key(RequestOp step) {
        return switch (step.getRequestCase()) {
            case REQUEST_RANGE -> text(step.getRequestRange().getKey());
            case REQUEST_PUT -> text(step.getRequestPut().getKey());
            case REQUEST_DELETE_RANGE -> text(step.getRequestDeleteRange().getKey());
            default -> "";
        };
    }

    private static String type(RequestOp step) {
        return switch (step.getRequestCase()) {
            case REQUEST_RANGE -> "range";
            case REQUEST_PUT -> "put";
            case REQUEST_DELETE_RANGE -> "delete_range";
            case REQUEST_TXN -> "txn";
            default -> "";
        };
    }

    private static Execution watch(WatchCreateRequest watch) {
        return with("watch", "key", text(watch.getKey()),
                "range_end", text(watch.getRangeEnd()),
                "start_rev", watch.getStartRevision(),
                "progress_notify", watch.getProgressNotify(),
                "prev_kv", watch.getPrevKv(), "fragment", watch.getFragment());
    }
}
