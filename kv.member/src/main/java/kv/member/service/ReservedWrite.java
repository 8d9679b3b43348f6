package kv.member.service;

import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.service.CallContext;
import kv.member.consensus.command.PendingProposal;
import kv.store.range.ReadBudget;
import kv.store.range.ResponseSizeEstimator;

/// A write whose response contains rows. Their memory is reserved before the write is proposed,
/// because kvd-apply never waits for a client.
///
/// @param responseBudget the reserved memory, held until the protocol counts the response
/// @param waiter sends the response
record ReservedWrite(ReadBudget responseBudget, PendingProposal.Waiter waiter)
        implements PendingProposal.Waiter {

    /// Proposes a command when there is memory for its response.
    ///
    /// @param rowBytes a result of [ResponseSizeEstimator]
    static void propose(ServiceContext context, CallContext call,
            InternalRaftRequest.Builder command, long rowBytes, PendingProposal.Waiter waiter) {
        if (rowBytes == ResponseSizeEstimator.NO_ROWS) {
            context.proposer().propose(call, command, waiter);
            return;
        }
        context.pool().memory().reserve(call, rowBytes, budget -> context.proposer().propose(
                call, command, new ReservedWrite(budget, waiter)), waiter::refused);
    }

    @Override
    public void applied(Object result) {
        try (responseBudget) {
            waiter.applied(result);
        }
    }

    @Override
    public void refused(KvException refusal) {
        responseBudget.close();
        waiter.refused(refusal);
    }
}
