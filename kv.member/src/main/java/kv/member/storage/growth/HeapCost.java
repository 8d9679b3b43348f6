package kv.member.storage.growth;

import java.util.List;
import kv.api.pb.etcdserverpb.InternalRaftRequestOrBuilder;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.store.lease.Lessor;
import kv.store.rows.TableRows;

/// Estimates how much heap a command adds to the stored data. The estimate only has to hold until
/// the command is applied and its real size is counted.
///
/// @param valuesInHeap whether the storage engine keeps its rows in the heap
public record HeapCost(boolean valuesInHeap) {

    /// The heap that the smallest put adds.
    static final long MIN_PUT_BYTES = 64;

    private static final int MAX_HASH_LENGTH = 256;

    /// The heap that a command adds; 0 for a command that must work even while the heap for data is
    /// full.
    long estimateBytes(InternalRaftRequestOrBuilder command) {
        if (command.hasPut()) {
            return estimateBytes(command.getPut());
        }
        if (command.hasTxn()) {
            return estimateBytes(command.getTxn());
        }
        if (command.hasLeaseGrant()) {
            return Lessor.LEASE_BYTES;
        }
        // A name is both in the key and in the value of its row.
        return growsAccounts(command) ? TableRows.heapBytes(2L * accountBytes(command)) : 0;
    }

    /// Whether a command adds data to users or roles. A password change counts only with a very
    /// long hash, so it works while the heap for data is full.
    private static boolean growsAccounts(InternalRaftRequestOrBuilder command) {
        return command.hasAuthUserAdd() || command.hasAuthRoleAdd()
                || command.hasAuthUserGrantRole() || command.hasAuthRoleGrantPermission()
                || command.getAuthUserChangePassword().getHashedPassword().length()
                        > MAX_HASH_LENGTH;
    }

    private static int accountBytes(InternalRaftRequestOrBuilder command) {
        return command.getAuthUserAdd().getSerializedSize()
                + command.getAuthRoleAdd().getSerializedSize()
                + command.getAuthUserGrantRole().getSerializedSize()
                + command.getAuthRoleGrantPermission().getSerializedSize()
                + command.getAuthUserChangePassword().getSerializedSize();
    }

    /// The heap that a put adds. The key counts twice, because a new index leaf for a long key has
    /// space for a second key; a lease doubles that, because it has a copy of its keys.
    private long estimateBytes(PutRequest put) {
        long indexBytes = MIN_PUT_BYTES + 2L * put.getKey().size();
        return (put.getLease() == 0 ? indexBytes : 2 * indexBytes)
                + (valuesInHeap ? put.getSerializedSize() : 0);
    }

    private long estimateBytes(TxnRequest txn) {
        return Math.max(estimateBytes(txn.getSuccessList()), estimateBytes(txn.getFailureList()));
    }

    private long estimateBytes(List<RequestOp> operations) {
        long sum = 0;
        for (RequestOp operation : operations) {
            if (operation.hasRequestPut()) {
                sum += estimateBytes(operation.getRequestPut());
            } else if (operation.hasRequestTxn()) {
                sum += estimateBytes(operation.getRequestTxn());
            }
        }
        return sum;
    }
}
