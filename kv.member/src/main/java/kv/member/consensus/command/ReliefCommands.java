package kv.member.consensus.command;

import java.util.List;
import kv.api.pb.etcdserverpb.InternalRaftRequestOrBuilder;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;

/// The commands that are never refused for overload, because they release something that others
/// wait for: unlocks, revocations, compactions and alarms.
///
/// Client libraries unlock and resign by deleting their key, so an unlock is known by its form: it
/// only compares and deletes single keys.
final class ReliefCommands {

    private ReliefCommands() {
    }

    static boolean includes(InternalRaftRequestOrBuilder command) {
        return command.hasLeaseRevoke() || command.hasCompaction() || command.hasAlarm()
                || command.hasDeleteRange() && command.getDeleteRange().getRangeEnd().isEmpty()
                || command.hasTxn() && isUnlock(command.getTxn());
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
