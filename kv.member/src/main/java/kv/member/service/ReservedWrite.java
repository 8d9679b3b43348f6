package kv.member.service;

import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.service.CallContext;
import kv.member.consensus.command.PendingProposal;
import kv.store.range.ReadBudget;
import kv.store.range.ResponseSizeEstimator;
import kv.store.range.VisitedKeys;

/// A write of keys, with what it needs of kvd-apply. The memory for the rows of its response is
/// reserved before the write is proposed, because kvd-apply never waits for a client.
///
/// @param responseBudget the reserved memory, held until the protocol counts the response; null if
///     the response has no rows
/// @param visitedKeyCount see [VisitedKeys]
/// @param waiter sends the response
record ReservedWrite(ReadBudget responseBudget, long visitedKeyCount, PendingProposal.Waiter waiter)
        implements PendingProposal.Waiter {

    /// Proposes a command when there is memory for its response, and its values are fetched.
    ///
    /// @param rowBytes a result of [ResponseSizeEstimator]
    static void propose(ServiceContext context, CallContext call,
            InternalRaftRequest.Builder command, long rowBytes, PendingProposal.Waiter waiter) {
        VisitedKeys keys = context.view().get().visitedKeys();
        long keyCount =
                command.hasTxn() ? keys.of(command.getTxn()) : keys.of(command.getDeleteRange());
        if (rowBytes == ResponseSizeEstimator.NO_ROWS) {
            new ReservedWrite(null, keyCount, waiter).propose(context, call, command);
        } else {
            context.pool().memory().reserve(call, rowBytes, budget -> new ReservedWrite(
                    budget, keyCount, waiter).propose(context, call, command), waiter::refused);
        }
    }

    private void propose(
            ServiceContext context, CallContext call, InternalRaftRequest.Builder command) {
        ValuePrefetch prefetch = ValuePrefetch.of(context, call, command);
        if (prefetch.isNeeded()) {
            context.proposer().proposePrepared(call, command, this, prefetch::start);
        } else {
            context.proposer().propose(call, command, this);
        }
    }

    @Override
    public void applied(Object result) {
        try (responseBudget) {
            waiter.applied(result);
        }
    }

    @Override
    public void refused(KvException refusal) {
        if (responseBudget != null) {
            responseBudget.close();
        }
        waiter.refused(refusal);
    }
}
