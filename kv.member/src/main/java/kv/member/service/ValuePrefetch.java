package kv.member.service;

import java.util.function.Consumer;
import kv.api.KvException;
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

    /// Runs `propose`: at once if the values are in memory, and otherwise later on the call's loop.
    /// It also runs if they cannot be fetched, because only the applied entry decides the result.
    ///
    /// @param refusal receives a [KvException] of a later `propose`
    void before(Runnable propose, Consumer<KvException> refusal) {
        if (!context.view().get().needsColdRows(write)) {
            propose.run();
            return;
        }
        Runnable later = () -> call.loop().execute(() -> {
            try {
                propose.run();
            } catch (KvException refused) {
                refusal.accept(refused);
            }
        });
        context.pool().memory().read(call, ReadLane.SHORT, budget -> {
            fetch(budget);
            later.run();
        }, failure -> later.run());
    }

    private void fetch(ReadBudget budget) {
        try (budget) { // the response has its own reservation
            context.viewFor(call,
                    access -> access.txn(TxnRequest.newBuilder().addSuccess(write).build()))
                    .until(call::cancelled).fetchRows(write, budget);
        } catch (ReadBudget.MustWaitForMemory scarce) {
            // The write may need no memory itself, so it must not wait behind slow readers.
        }
    }
}
