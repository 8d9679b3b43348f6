package kv.shell.command.history;

import com.google.protobuf.ByteString;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.Compare.CompareTarget;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.service.KvService;
import kv.shell.session.Connection;

/// Replaces the value of a key, unless another client has changed the key since it was read.
///
/// @param connection the connection for all requests
/// @param key the key
public record Replacement(Connection connection, ByteString key) {

    /// Reads the key.
    ///
    /// @param revision the revision to read at; 0 for the newest
    public RangeResponse read(long revision) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(key).setRevision(revision).build();
        return connection.call(KvService.class,
                (service, call, reply) -> service.range(call, request, reply));
    }

    /// Puts a value if the key has not changed since it was read. The key keeps its lease.
    ///
    /// @param now the key as it was read
    /// @return the response; it has not succeeded if the key has changed
    public TxnResponse put(ByteString value, RangeResponse now) {
        return put(PutRequest.newBuilder().setKey(key).setValue(value)
                .setIgnoreLease(now.getKvsCount() > 0).build(), now);
    }

    /// Makes a put if the key has not changed since it was read.
    TxnResponse put(PutRequest put, RangeResponse now) {
        boolean exists = now.getKvsCount() > 0;
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(key).setTarget(CompareTarget.MOD)
                        .setModRevision(exists ? now.getKvs(0).getModRevision() : 0))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .build();
        return connection.call(KvService.class,
                (service, call, reply) -> service.txn(call, request, reply));
    }
}
