package kv.member.consensus.command;

import java.util.List;
import kv.api.pb.etcdserverpb.InternalRaftRequestOrBuilder;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.service.CallContext;
import kv.member.call.TrackedCall;

/// Which refusals of [WriteAdmission] a write is exempt from, from the lowest priority on.
public enum WritePriority {

    /// Any other write of a client.
    NORMAL,
    /// Is not refused for its deadline, because clients do not repeat a login.
    LOGIN,
    /// Releases something that others wait for: an unlock, a revocation, a compaction, an alarm or
    /// the clean-up after a client. It only needs memory, and may take half of the reserve.
    RELIEF,
    /// A write of the member itself, or a change of members. It may take the whole reserve.
    MEMBER;

    /// Classifies a client's command. Client libraries unlock and resign by deleting their key, so
    /// an unlock is known by its form: it only compares and deletes single keys.
    static WritePriority of(CallContext call, InternalRaftRequestOrBuilder command) {
        boolean relieves = command.hasLeaseRevoke() || command.hasCompaction() || command.hasAlarm()
                || command.hasDeleteRange() && command.getDeleteRange().getRangeEnd().isEmpty()
                || command.hasTxn() && isUnlock(command.getTxn())
                || TrackedCall.of(call).isCleanUp();
        return relieves ? RELIEF : command.hasAuthenticate() ? LOGIN : NORMAL;
    }

    private static boolean isUnlock(TxnRequest txn) {
        return txn.getCompareList().stream().allMatch(compare -> compare.getRangeEnd().isEmpty())
                && deletesSingleKeys(txn.getSuccessList())
                && deletesSingleKeys(txn.getFailureList());
    }

    private static boolean deletesSingleKeys(List<RequestOp> branch) {
        return branch.stream().allMatch(operation -> operation.hasRequestDeleteRange()
                && operation.getRequestDeleteRange().getRangeEnd().isEmpty());
    }
}
