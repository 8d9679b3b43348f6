package kv.daemon.rehearsal;

import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.text.SizeText;
import kv.member.config.LimitConfig;
import kv.store.memory.MemoryPlan;

/// The largest sizes that a rehearsal has seen, and what a member needs for them by the rules in
/// docs/memory.md. One thread at a time.
final class MemberNeeds {

    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;
    private static final long DEFAULT_REQUEST_BYTES = 1_572_864;
    private static final int DEFAULT_TXN_OPS = 128;
    private static final long ENGINE_RESERVE_BYTES = 256_000_000;
    private static final long LOG_BYTES = 5_100_000_000L;

    private long heapBytes;
    private long storedBytes;
    private long requestBytes;
    private int txnOps;
    private int learnerCount;

    void onSnapshot(EtcdSnapshot snapshot) {
        requestBytes = Math.max(requestBytes, snapshot.rowSizes().getMax());
        learnerCount = Math.max(learnerCount, snapshot.members().learners().size());
    }

    void onCommand(InternalRaftRequest command) {
        requestBytes = Math.max(requestBytes, command.getSerializedSize());
        txnOps = Math.max(txnOps, countOps(command.getTxn()));
    }

    void onMeasurement(long neededHeapBytes, long inUseBytes) {
        heapBytes = Math.max(heapBytes, neededHeapBytes);
        storedBytes = Math.max(storedBytes, inUseBytes);
    }

    /// Counts as `--max-txn-ops` does: a nested transaction may use what its parent has left.
    private static int countOps(TxnRequest txn) {
        int nested = Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                .filter(RequestOp::hasRequestTxn).mapToInt(op -> countOps(op.getRequestTxn()))
                .max().orElse(0);
        return nested + Math.max(txn.getCompareCount(),
                Math.max(txn.getSuccessCount(), txn.getFailureCount()));
    }

    String memory() {
        return "the data takes " + SizeText.binary(heapBytes) + " of heap; a member needs at least "
                + memoryMib() + " MiB";
    }

    String disk() {
        long engineBytes = 2 * quotaBytes() + ENGINE_RESERVE_BYTES;
        long logBytes = LOG_BYTES + Math.max(0, storedBytes - 8 * GIB) / 2;
        long savedIndexBytes = 2 * heapBytes;
        long receivedSnapshotBytes = quotaBytes();
        return "the data takes " + SizeText.binary(storedBytes) + "; a member needs "
                + SizeText.binary(engineBytes + logBytes + savedIndexBytes + receivedSnapshotBytes)
                + " when its quota is full";
    }

    String flags() {
        return "--memory-limit=" + memoryMib() + "MiB"
                + " --quota-backend-bytes=" + quotaBytes() / GIB + "GiB"
                + (requestBytes <= DEFAULT_REQUEST_BYTES ? ""
                        : " --max-request-bytes=" + Math.ceilDiv(requestBytes * 5 / 4, MIB) * MIB)
                + (txnOps <= DEFAULT_TXN_OPS ? "" : " --max-txn-ops=" + txnOps)
                + (learnerCount <= 1 ? "" : " --max-learners=" + learnerCount);
    }

    /// A member warns when three quarters of its share for data are used.
    private long memoryMib() {
        return MemoryPlan.memoryMbForHeap(heapMibFor(heapBytes * 4 / 3));
    }

    /// The heap whose share for data has this size.
    static long heapMibFor(long dataBytes) {
        return MemoryPlan.heapBytesForData(dataBytes, MemoryPlan.DEFAULT_WATCHER_PERCENT) / MIB;
    }

    private long quotaBytes() {
        return Math.max(
                LimitConfig.DEFAULT_QUOTA_BYTES, Math.ceilDiv(storedBytes * 5 / 4, GIB) * GIB);
    }
}
