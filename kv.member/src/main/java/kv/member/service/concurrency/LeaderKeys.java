package kv.member.service.concurrency;

import com.google.protobuf.ByteString;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.v3electionpb.LeaderKey;

/// Changes and deletes the key of a leader. Both operations have an effect only if the key is still
/// the one that this candidate created. Stateless.
final class LeaderKeys {

    private LeaderKeys() {
    }

    /// Sets a new value of the leader's key.
    ///
    /// @param refused called if the key was deleted or created again by another candidate
    static void proclaim(LocalServices services, LeaderKey leader, long lease, ByteString value,
            Consumer<ResponseHeader> proclaimed, Consumer<KvException> refused) {
        TxnRequest change = TxnRequest.newBuilder()
                .addCompare(KeyQueue.createdAt(leader.getKey(), leader.getRev()))
                .addSuccess(KeyQueue.put(leader.getKey(), value, lease)).build();
        services.txn(change, response -> {
            if (response.getSucceeded()) {
                proclaimed.accept(response.getHeader());
            } else {
                refused.accept(notLeader());
            }
        });
    }

    /// The error for a candidate whose key is gone.
    static KvException notLeader() {
        return new KvException(StatusCode.UNKNOWN, "election: not leader");
    }

    /// Deletes the leader's key. Also succeeds if the key was already deleted, or created again by
    /// another candidate.
    static void resign(
            LocalServices services, LeaderKey leader, Consumer<ResponseHeader> resigned) {
        TxnRequest change = TxnRequest.newBuilder()
                .addCompare(KeyQueue.createdAt(leader.getKey(), leader.getRev()))
                .addSuccess(KeyQueue.delete(leader.getKey())).build();
        services.txn(change, response -> resigned.accept(response.getHeader()));
    }
}
