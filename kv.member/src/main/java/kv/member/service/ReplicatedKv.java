package kv.member.service;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RangeStreamResponse;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.CallContext;
import kv.api.service.KvService;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.member.call.TrackedCall;
import kv.member.consensus.apply.GrowthCost;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.RequestMeters;
import kv.store.mvcc.ReadView;
import kv.store.mvcc.RequestChecks;
import kv.store.mvcc.WriteTxn;
import kv.store.range.RangeAnswer;
import kv.store.range.RangeParts;
import kv.store.range.RangeResult;
import kv.store.range.ReadBudget;
import kv.store.range.ResponseSizeEstimator;

/// `etcdserverpb.KV`: writes go through consensus, reads are served from the published view. Any
/// thread. Never blocks the caller, which is an event loop.
public final class ReplicatedKv implements KvService {

    /// Maximum size of the rows of a response that is not sent in parts.
    private static final long WHOLE_BYTES = 1 << 20;

    /// Maximum size of the previous pairs in a response. Protocols cannot send more than 2 GiB.
    private static final long MAX_RESPONSE_BYTES = Integer.MAX_VALUE - (1L << 24);

    private static final long NONE = ResponseSizeEstimator.NO_ROWS;

    private final ServiceContext context;
    private final Limits limits;

    /// Limits for requests.
    ///
    /// @param maxTxnOps `--max-txn-ops`
    /// @param maxRequestBytes `--max-request-bytes`
    /// @param quota limits the stored data
    /// @param prefixQuotas limits the live keys under prefixes
    /// @param meters measures reads
    public record Limits(int maxTxnOps, int maxRequestBytes, Quota quota,
            PrefixQuotaCheck prefixQuotas, RequestMeters meters) {
    }

    public ReplicatedKv(ServiceContext context, Limits limits) {
        this.context = context;
        this.limits = limits;
    }

    @Override
    public void range(CallContext call, RangeRequest request, Reply<RangeResponse> reply) {
        RequestChecks.check(request);
        if (request.getSerializable()) {
            serve(call, request, reply);
        } else {
            context.reads().linearizable(call, () -> serve(call, request, reply), reply::fail);
        }
    }

    /// Serves a range request on the event loop if that cannot block, otherwise on a read thread.
    private void serve(CallContext call, RangeRequest request, Reply<RangeResponse> reply) {
        Optional<RangeResult> result;
        long readNs = limits.meters().start();
        try {
            result = viewFor(call, request).rangeInline(request);
        } catch (KvException refusal) {
            limits.meters().rangeRead(false, readNs);
            reply.fail(refusal);
            return;
        }
        if (result.isPresent() && context.pool().memory().admits(result.get().rowBytes())) {
            limits.meters().rangeRead(true, readNs);
            answer(call, request, result.get(), reply);
        } else {
            ReadLane lane = ReadLane.of(context.view().get().size(request));
            context.pool().memory().read(call, lane,
                    budget -> serveLarge(call, request, reply, budget), reply::fail);
        }
    }

    private void serveLarge(CallContext call, RangeRequest request, Reply<RangeResponse> reply,
            ReadBudget budget) {
        switch (read(call, request, budget)) {
            case RangeResult whole -> answer(call, request, whole, reply);
            case RangeParts parts -> {
                ResponseHeader header = context.headers().at(parts.revision());
                PieceSending.unary(call, context.pool(), new Pieces.OfRange(parts, header),
                        () -> reply.inParts(parts.sizeBytes(header), parts.count()),
                        () -> sendWhole(parts, header, reply));
                limits.meters().range(call, request, parts.rowCount());
            }
        }
    }

    private void sendWhole(RangeParts parts, ResponseHeader header, Reply<RangeResponse> reply) {
        try (ReadBudget budget = context.pool().memory().nonWaitingBudget()) {
            reply.completeEncoded(parts.whole(budget).encode(header));
        }
    }

    private RangeAnswer read(CallContext call, RangeRequest request, ReadBudget budget) {
        long readNs = limits.meters().start();
        RangeAnswer result = null;
        try {
            result = viewFor(call, request).until(call::cancelled)
                    .answer(request, WHOLE_BYTES, budget);
            // Check the permission again: after a compaction, the read may have switched to a newer
            // view.
            viewFor(call, request);
            limits.meters().rangeRead(true, readNs);
            return result;
        } catch (KvException refusal) {
            limits.meters().rangeRead(false, readNs);
            if (result != null) {
                result.close();
            }
            throw refusal;
        }
    }

    private ReadView viewFor(CallContext call, RangeRequest request) {
        return context.viewFor(
                call, access -> access.read(request.getKey(), request.getRangeEnd()));
    }

    private void answer(CallContext call, RangeRequest request, RangeResult result,
            Reply<RangeResponse> reply) {
        reply.completeEncoded(result.encode(context.headers().at(result.revision())));
        limits.meters().range(call, request, result.kvs().size());
    }

    @Override
    public void rangeStream(
            CallContext call, RangeRequest request, ReplyStream<RangeStreamResponse> reply) {
        try {
            RequestChecks.checkStream(request);
        } catch (KvException refusal) {
            reply.fail(refusal);
            return;
        }
        limits.meters().counts().range();
        Runnable begin = () -> new PieceSending<>(
                call, reply, context.pool(), new Pieces.OfStream(
                        viewFor(call, request).until(call::cancelled)
                                .rangeStream(request, limits.maxRequestBytes()),
                        context.headers(), () -> viewFor(call, request))).start();
        Runnable stream = () -> context.pool().run(call, ReadLane.SHORT, begin, reply::fail);
        if (request.getSerializable()) {
            stream.run();
        } else {
            context.reads().linearizable(call, request.getSerializedSize(), stream, reply::fail);
        }
    }

    @Override
    public void put(CallContext call, PutRequest request, Reply<PutResponse> reply) {
        limits.quota().check(GrowthCost.of(request));
        RequestChecks.check(request);
        limits.prefixQuotas().admit(call, request, reply, () -> propose(call, request, reply));
    }

    private void propose(CallContext call, PutRequest request, Reply<PutResponse> reply) {
        ReservedWrite.propose(context, call, InternalRaftRequest.newBuilder().setPut(request),
                request.getPrevKv() ? atLeastOwn(expectedRows().of(request), request) : NONE,
                new CommandReply<>(reply, PutResponse.class::cast));
    }

    private ResponseSizeEstimator expectedRows() {
        return context.view().get().expectedRows();
    }

    /// Rows that do not exist yet may come from a concurrent request like this one.
    private static long atLeastOwn(long rowBytes, MessageLite request) {
        return rowBytes == NONE ? NONE : Math.max(rowBytes, request.getSerializedSize());
    }

    @Override
    public void deleteRange(
            CallContext call, DeleteRangeRequest request, Reply<DeleteRangeResponse> reply) {
        RequestChecks.check(request);
        RangeDeletion deletion = new RangeDeletion(context, call, request, reply);
        if (!request.getPrevKv() || request.getRangeEnd().isEmpty()) {
            deletion.propose();
            return;
        }
        ReadLane lane = ReadLane.of(context.view().get().size(RangeDeletion.pairs(request)));
        context.pool().run(call, lane, () -> {
            deletion.requireSizeBelow(MAX_RESPONSE_BYTES);
            deletion.propose();
        }, reply::fail);
    }

    @Override
    public void txn(CallContext call, TxnRequest request, Reply<TxnResponse> reply) {
        limits.quota().check(GrowthCost.of(request));
        RequestChecks.check(request, limits.maxTxnOps());
        if (!RequestChecks.readOnly(request)) {
            limits.prefixQuotas().admit(call, request, reply, () -> propose(call, request, reply));
        } else if (RequestChecks.serializable(request)) {
            serve(call, request, reply);
        } else {
            context.reads().linearizable(call, () -> serve(call, request, reply), reply::fail);
        }
    }

    private void propose(CallContext call, TxnRequest request, Reply<TxnResponse> reply) {
        ReservedWrite.propose(context, call, InternalRaftRequest.newBuilder().setTxn(request),
                atLeastOwn(expectedRows().of(request), request),
                new CommandReply<>(reply, TxnResponse.class::cast));
    }

    private void serve(CallContext call, TxnRequest request, Reply<TxnResponse> reply) {
        long startNs = limits.meters().start();
        ReadLane lane = ReadLane.of(context.view().get().size(request));
        context.pool().memory().read(call, lane, budget -> {
            TxnResponse response = context.viewFor(call, access -> access.txn(request))
                    .until(call::cancelled).txn(request, context.headers(), budget);
            context.checkPermissions(call, request);
            reply.complete(response);
            limits.meters().txn(request, response, startNs);
        }, reply::fail);
    }

    @Override
    public void compact(
            CallContext call, CompactionRequest request, Reply<CompactionResponse> reply) {
        context.proposer().propose(call, InternalRaftRequest.newBuilder().setCompaction(request),
                new PendingProposal.Waiter() {
                    @Override
                    public void applied(Object result) {
                        WriteTxn.Compaction accepted = (WriteTxn.Compaction) result;
                        if (request.getPhysical()) {
                            // The history is gone now, even if the member stops before it responds.
                            TrackedCall.of(call).auditSuccess(accepted.response());
                            accepted.finished().thenRunAsync(
                                    () -> reply.complete(accepted.response()), call.loop());
                        } else {
                            reply.complete(accepted.response());
                        }
                    }

                    @Override
                    public void refused(KvException refusal) {
                        reply.fail(refusal);
                    }
                });
    }
}
