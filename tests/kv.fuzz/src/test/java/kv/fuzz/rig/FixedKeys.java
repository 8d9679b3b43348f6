package kv.fuzz.rig;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;

/// Three keys, each written once. Reads respect range, limit and revision, because callers that
/// read in pages, or wait for a revision, would otherwise never end.
final class FixedKeys {

    static final ResponseHeader HEADER = ResponseHeader.newBuilder()
            .setClusterId(1).setMemberId(1).setRevision(4).setRaftTerm(2).build();

    private static final List<KeyValue> ALL =
            List.of(key("/a", "text", 2), key("/a/b", "{\"c\":[1]}", 3), key("/d", "\0", 4));
    /// The console would wait between its requests for so many.
    private static final int PROGRESS_REPORTS = 5;
    private static final ByteString NO_END = ByteString.copyFrom(new byte[1]);
    private static final Comparator<ByteString> ORDER =
            ByteString.unsignedLexicographicalComparator();

    private FixedKeys() {
    }

    private static KeyValue key(String key, String value, long revision) {
        return KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .setCreateRevision(revision).setModRevision(revision).setVersion(1).build();
    }

    private static List<KeyValue> within(ByteString start, ByteString end) {
        return ALL.stream().filter(one -> end.isEmpty() ? one.getKey().equals(start)
                : ORDER.compare(start, one.getKey()) <= 0
                        && (end.equals(NO_END) || ORDER.compare(one.getKey(), end) < 0)).toList();
    }

    static RangeResponse range(RangeRequest request) {
        if (request.getRevision() > HEADER.getRevision()) {
            throw new KvException(ErrorCode.FUTURE_REVISION);
        }
        long revision = request.getRevision() > 0 ? request.getRevision() : Long.MAX_VALUE;
        long limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
        List<KeyValue> found = within(request.getKey(), request.getRangeEnd()).stream()
                .filter(one -> one.getModRevision() <= revision).toList();
        return RangeResponse.newBuilder().setHeader(HEADER).setCount(found.size())
                .addAllKvs(found.stream().limit(request.getCountOnly() ? 0 : limit).toList())
                .setMore(!request.getCountOnly() && found.size() > limit).build();
    }

    /// All conditions hold.
    static TxnResponse txn(TxnRequest request) {
        return TxnResponse.newBuilder().setHeader(HEADER).setSucceeded(true).addAllResponses(
                request.getSuccessList().stream().map(FixedKeys::result).toList()).build();
    }

    private static ResponseOp result(RequestOp operation) {
        ResponseOp.Builder result = ResponseOp.newBuilder();
        return (switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> result.setResponseRange(range(operation.getRequestRange()));
            case REQUEST_TXN -> result.setResponseTxn(txn(operation.getRequestTxn()));
            case REQUEST_PUT -> result.setResponsePut(PutResponse.getDefaultInstance());
            default -> result.setResponseDeleteRange(DeleteRangeResponse.getDefaultInstance());
        }).build();
    }

    static List<WatchResponse> watch(WatchRequest request) {
        WatchCreateRequest watch = request.getCreateRequest();
        WatchResponse progress = WatchResponse.newBuilder().setHeader(HEADER)
                .setWatchId(watch.getWatchId()).build();
        List<WatchResponse> responses = new ArrayList<>();
        if (request.hasCreateRequest()) {
            responses.add(progress.toBuilder().setCreated(true).build());
            within(watch.getKey(), watch.getRangeEnd()).stream()
                    .filter(one -> one.getModRevision() >= watch.getStartRevision())
                    .forEach(one -> responses.add(
                            progress.toBuilder().addEvents(Event.newBuilder().setKv(one)).build()));
        }
        responses.addAll(Collections.nCopies(PROGRESS_REPORTS, progress));
        return responses;
    }
}
