package kv.member.service;

import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.service.CallContext;
import kv.api.service.Reply;
import kv.member.call.TrackedCall;
import kv.member.consensus.command.PendingProposal;
import kv.store.mvcc.WriteTxn;
import kv.store.range.Pins;
import kv.store.range.RangeParts;
import kv.store.range.RangeSize;
import kv.store.range.ReadBudget;

/// Deletes a range of keys and sends the response. If it contains many previous pairs, they are
/// read after the deletion, while they are sent.
///
/// @param reply receives the response
record RangeDeletion(ServiceContext context, CallContext call, DeleteRangeRequest request,
        Reply<DeleteRangeResponse> reply) implements PendingProposal.Waiter {

    /// Refuses the request if its response cannot be sent. Reads only the key index, not the pairs.
    void requireSizeBelow(long maxBytes) {
        if (context.viewFor(call, access -> access.delete(request))
                .exceeds(pairs(request), maxBytes)) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: nothing was deleted, because"
                    + " the response would be larger than " + (maxBytes >> 20) + " MiB; delete"
                    + " fewer keys, or do not request the previous pairs");
        }
    }

    void propose() {
        long expected = context.view().get().expectedRows().of(request);
        // Larger previous pairs of a range are read after the deletion.
        ReservedWrite.propose(context, call,
                InternalRaftRequest.newBuilder().setDeleteRange(request),
                request.getRangeEnd().isEmpty()
                        ? expected : Math.min(expected, WriteTxn.LARGE_BYTES), this);
    }

    @Override
    public void applied(Object result) {
        if (result instanceof WriteTxn.LargeDeletion deletion) {
            TrackedCall.of(call).auditSuccess(deletion.response());
            ReadLane lane = ReadLane.of(RangeSize.of(deletion.response().getDeleted()));
            // The keys are gone, so their pairs must not expire behind the client's newer reads.
            context.pool().run(call, lane, true, () -> send(deletion), refusal -> {
                deletion.before().close();
                reply.fail(DeletedPairs.unsent(refusal));
            });
        } else {
            reply.complete((DeleteRangeResponse) result);
        }
    }

    @Override
    public void refused(KvException refusal) {
        reply.fail(refusal);
    }

    /// Sends the response to a deletion. Runs on a read thread.
    private void send(WriteTxn.LargeDeletion deletion) {
        RangeParts parts;
        try (Pins.Kept before = deletion.before()) {
            parts = context.view().get().parts(pairs(request), before.revision());
        }
        DeletedPairs pairs = new DeletedPairs(parts, deletion.response());
        PieceSending.unary(call, context.pool(), pairs,
                () -> reply.inParts(pairs.sizeBytes(), parts.rowCount()),
                () -> sendWhole(pairs));
    }

    private void sendWhole(DeletedPairs pairs) {
        try (ReadBudget budget = context.pool().memory().nonWaitingBudget()) {
            reply.completeEncoded(pairs.whole(budget));
        }
    }

    /// The request that reads what a deletion will delete.
    static RangeRequest pairs(DeleteRangeRequest request) {
        return RangeRequest.newBuilder()
                .setKey(request.getKey()).setRangeEnd(request.getRangeEnd()).build();
    }
}
