package kv.member.service;

import java.util.concurrent.CompletableFuture;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.CallContext;
import kv.store.range.ReadBudget;

/// Fetches the stored values that a write needs before it is proposed. Otherwise kvd-apply would
/// read them from the disk one after the other, and all other writes would wait. Any thread.
///
/// @param write the command as an operation of a transaction
record ValuePrefetch(ServiceContext context, CallContext call, RequestOp write) {

    /// @param command a put, a deletion or a transaction
    static ValuePrefetch of(
            ServiceContext context, CallContext call, InternalRaftRequest.Builder command) {
        RequestOp.Builder write = RequestOp.newBuilder();
        if (command.hasTxn()) {
            write.setRequestTxn(command.getTxn());
        } else if (command.hasPut()) {
            write.setRequestPut(command.getPut());
        } else {
            write.setRequestDeleteRange(command.getDeleteRange());
        }
        return new ValuePrefetch(context, call, write.build());
    }

    /// Whether the write needs values that are not in memory.
    boolean isNeeded() {
        return context.view().get().needsColdRows(write);
    }

    /// Fetches the values in the client's turn, unless `done` is complete by then. Completes it
    /// after a failure too, because only the applied entry decides the result.
    void start(CompletableFuture<Void> done) {
        context.pool().run(call, ReadLane.SHORT, () -> {
            fetch(done);
            done.complete(null);
        }, failure -> done.complete(null));
    }

    private void fetch(CompletableFuture<Void> done) {
        if (done.isDone()) {
            return;
        }
        // The response has its own reservation.
        try (ReadBudget budget = context.pool().memory().newBudget(call)) {
            context.viewFor(call,
                    access -> access.txn(TxnRequest.newBuilder().addSuccess(write).build()))
                    .until(call::cancelled).fetchRows(write, budget);
        } catch (ReadBudget.MustWaitForMemory scarce) {
            // The write may need no memory itself, so it must not wait behind slow readers.
        }
    }
}
