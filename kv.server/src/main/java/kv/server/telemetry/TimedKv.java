package kv.server.telemetry;

import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.CallContext;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.store.mvcc.RequestChecks;

/// Measures the calls of the KV service.
final class TimedKv implements KvService {

    private static final String METHOD = "/etcdserverpb.KV/";

    private final KvService service;
    private final RequestTimes.Kind range;
    private final RequestTimes.Kind put;
    private final RequestTimes.Kind deleteRange;
    private final RequestTimes.Kind txn;
    private final RequestTimes.Kind readOnlyTxn;
    private final RequestTimes.Kind compaction;

    TimedKv(KvService service, RequestTimes times) {
        this.service = service;
        range = times.kind("Range", METHOD + "Range");
        put = times.kind("Put", METHOD + "Put");
        deleteRange = times.kind("DeleteRange", METHOD + "DeleteRange");
        txn = times.kind("Txn", METHOD + "Txn");
        readOnlyTxn = times.kind("ReadonlyTxn", METHOD + "Txn");
        compaction = times.kind("Compaction", METHOD + "Compact");
    }

    @Override
    public void range(CallContext call, RangeRequest request, Reply<RangeResponse> reply) {
        TimedReply.time(range, call, request, reply,
                timed -> service.range(call, request, timed));
    }

    @Override
    public void rangeStream(
            CallContext call, RangeRequest request, ReplyStream<RangeStreamResponse> reply) {
        service.rangeStream(call, request, reply);
    }

    @Override
    public void put(CallContext call, PutRequest request, Reply<PutResponse> reply) {
        TimedReply.time(put, call, request, reply,
                timed -> service.put(call, request, timed));
    }

    @Override
    public void deleteRange(
            CallContext call, DeleteRangeRequest request, Reply<DeleteRangeResponse> reply) {
        TimedReply.time(deleteRange, call, request, reply,
                timed -> service.deleteRange(call, request, timed));
    }

    @Override
    public void txn(CallContext call, TxnRequest request, Reply<TxnResponse> reply) {
        RequestTimes.Kind kind = RequestChecks.readOnly(request) ? readOnlyTxn : txn;
        TimedReply.time(kind, call, request, reply,
                timed -> service.txn(call, request, timed));
    }

    @Override
    public void compact(
            CallContext call, CompactionRequest request, Reply<CompactionResponse> reply) {
        TimedReply.time(compaction, call, request, reply,
                timed -> service.compact(call, request, timed));
    }
}
