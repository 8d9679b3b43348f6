package kv.member.storage.growth;

import java.util.List;
import kv.api.pb.etcdserverpb.InternalRaftRequestOrBuilder;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.store.lease.Lessor;
import kv.store.rows.TableRows;

/// Estimates how much heap a command adds to the stored data. It only has to hold until the command
/// is applied and counted.
///
/// @param valuesInHeap whether the storage engine keeps its rows in the heap
public record HeapCost(boolean valuesInHeap) {

    /// What the smallest put adds.
    static final long PUT_BYTES = 64;

    private static final int MAX_HASH_LENGTH = 256;

    /// The estimate in bytes; 0 for a command that must work while there is no room.
    long of(InternalRaftRequestOrBuilder command) {
        if (command.hasPut()) {
            return of(command.getPut());
        }
        if (command.hasTxn()) {
            return of(command.getTxn());
        }
        if (command.hasLeaseGrant()) {
            return Lessor.LEASE_BYTES;
        }
        // A name is both in the key and in the value of its row.
        return growsAccounts(command) ? TableRows.heapBytes(2L * accountBytes(command)) : 0;
    }

    /// A password can be changed while there is no room, unless the client sends a very long hash.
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

    /// A new leaf for a long key has room for a second one, and a lease has a copy of its keys.
    private long of(PutRequest put) {
        long indexBytes = PUT_BYTES + 2L * put.getKey().size();
        return (put.getLease() == 0 ? indexBytes : 2 * indexBytes)
                + (valuesInHeap ? put.getSerializedSize() : 0);
    }

    private long of(TxnRequest txn) {
        return Math.max(of(txn.getSuccessList()), of(txn.getFailureList()));
    }

    private long of(List<RequestOp> operations) {
        long sum = 0;
        for (RequestOp operation : operations) {
            if (operation.hasRequestPut()) {
                sum += of(operation.getRequestPut());
            } else if (operation.hasRequestTxn()) {
                sum += of(operation.getRequestTxn());
            }
        }
        return sum;
    }
}
