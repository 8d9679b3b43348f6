package kv.member.service;

import java.util.List;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.report.QuotaDefinition;
import kv.api.service.CallContext;
import kv.api.service.Reply;
import kv.member.consensus.command.WriteAdmission;
import kv.member.consensus.command.WritePriority;
import kv.store.mvcc.ReadView;
import kv.store.quota.PrefixQuota;
import kv.store.quota.QuotaCounter;
import kv.store.quota.WriteGrowth.Growth;

/// Refuses writes that would take a prefix above its quota, before they are proposed. Apply must
/// not refuse them, because members of etcd and of earlier releases would apply them. Any thread.
///
/// A write that fits goes on at once. Any other write is checked again after the member has caught
/// up, as for a linearizable read: a member that lags would take the update of a new key for its
/// creation, and would miss the deletions that have made room.
public final class PrefixQuotaCheck {
    private final ServiceContext context;
    private final QuotaCounter counter;
    private final WriteAdmission admission;

    public PrefixQuotaCheck(
            ServiceContext context, QuotaCounter counter, WriteAdmission admission) {
        this.context = context;
        this.counter = counter;
        this.admission = admission;
    }

    /// Runs `propose` on the call's event loop, or fails the reply.
    void admit(CallContext call, PutRequest request, Reply<?> reply, Runnable propose) {
        if (counter.table().quotas().isEmpty()) {
            propose.run();
        } else {
            RequestOp put = RequestOp.newBuilder().setRequestPut(request).build();
            admit(call, TxnRequest.newBuilder().addSuccess(put).build(), reply, propose);
        }
    }

    /// Runs `propose` on the call's event loop, or fails the reply.
    void admit(CallContext call, TxnRequest request, Reply<?> reply, Runnable propose) {
        if (counter.table().quotas().isEmpty() || putsFit(request)) {
            propose.run();
        } else {
            admitAfterCatchUp(call, request, reply, propose);
        }
    }

    private void admitAfterCatchUp(
            CallContext call, TxnRequest request, Reply<?> reply, Runnable propose) {
        // The protocol stops counting a request when its client leaves, but the request waits on.
        int requestBytes = request.getSerializedSize();
        if (admission.reserve(WritePriority.NORMAL, requestBytes).isPresent()) {
            throw new KvException(ErrorCode.TOO_MANY_REQUESTS);
        }
        Consumer<KvException> fail = refusal -> {
            admission.release(requestBytes);
            reply.fail(refusal);
        };
        Runnable proceed = () -> {
            admission.release(requestBytes);
            runOrFail(propose, reply);
        };
        Runnable checkAgain = () -> {
            requireRoom(call, request);
            call.loop().execute(proceed);
        };
        ReadLane lane = deletesRanges(request) ? ReadLane.HUGE : ReadLane.SHORT;
        context.reads().linearizable(
                call, () -> context.pool().run(call, lane, checkAgain, fail), fail);
    }

    private boolean putsFit(TxnRequest request) {
        for (var entry : context.view().get().growthByPuts(counter.table(), request).entrySet()) {
            if (exceedsKeys(entry.getKey(), entry.getValue())
                    || exceedsBytes(entry.getKey(), entry.getValue())) {
                return false;
            }
        }
        return true;
    }

    private void requireRoom(CallContext call, TxnRequest request) {
        // First, so that only a caller who may write learns the usage.
        ReadView view = context.viewFor(call, access -> access.txn(request));
        view.until(call::cancelled).netGrowth(counter.table(), request).forEach(this::requireRoom);
    }

    private void requireRoom(PrefixQuota quota, Growth growth) {
        QuotaDefinition limits = quota.definition();
        if (exceedsKeys(quota, growth)) {
            throw refuse(quota, "keys", quota.usage().keys(), limits.keys(), growth.keys());
        }
        if (!exceedsBytes(quota, growth)) {
            return;
        }
        byte[] updatedKey = growth.updatedKey();
        if (updatedKey == null || !quota.admitsUpdate(updatedKey, growth.bytes())) {
            throw refuse(quota, "bytes", quota.usage().bytes(), limits.bytes(), growth.bytes());
        }
    }

    private static boolean exceedsKeys(PrefixQuota quota, Growth growth) {
        return exceeds(quota.usage().keys(), growth.keys(), quota.definition().keys());
    }

    private static boolean exceedsBytes(PrefixQuota quota, Growth growth) {
        return exceeds(quota.usage().bytes(), growth.bytes(), quota.definition().bytes());
    }

    private static boolean exceeds(long used, long added, Long limit) {
        return limit != null && added > 0 && used + added > limit;
    }

    private static KvException refuse(
            PrefixQuota quota, String unit, long used, long limit, long added) {
        quota.usage().refusedWrites().increment();
        return new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: the quota of the prefix \""
                + quota.definition().prefix() + "\" is exceeded: " + used + " of " + limit + " "
                + unit + " are used, and the write adds " + added
                + "; delete keys there, or raise the quota");
    }

    private static boolean deletesRanges(TxnRequest txn) {
        for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
            for (RequestOp operation : branch) {
                if (!operation.getRequestDeleteRange().getRangeEnd().isEmpty()
                        || deletesRanges(operation.getRequestTxn())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static void runOrFail(Runnable propose, Reply<?> reply) {
        try {
            propose.run();
        } catch (KvException refusal) {
            reply.fail(refusal);
        }
    }
}
