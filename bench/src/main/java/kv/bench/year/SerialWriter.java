package kv.bench.year;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.service.KvService;

/// Sends transactions one after the other. Each also compares and increments the version of a
/// counter key. So a repeated write is not applied twice, and the next write notices if an
/// acknowledged write was lost.
final class SerialWriter {

    private static final ByteString COUNTER_KEY = ByteString.copyFromUtf8("/counter");
    private static final ByteString ONE_MEGABYTE = ByteString.copyFrom(new byte[1 << 20]);

    private final MemberClient client;
    private long counterVersion;

    SerialWriter(MemberClient client) {
        this.client = client;
    }

    /// @return a revision that includes the write
    long write(List<RequestOp> operations) throws InterruptedException {
        TxnResponse response = client.ask(KvService.class, KvService::txn,
                putCounterIf(counterVersion, ByteString.EMPTY).addAllSuccess(operations)
                        .addFailure(RequestOp.newBuilder()
                                .setRequestRange(RangeRequest.newBuilder().setKey(COUNTER_KEY)))
                        .build());
        counterVersion++;
        long found = response.getSucceeded() ? counterVersion
                : response.getResponses(0).getResponseRange().getKvsList().stream()
                        .mapToLong(KeyValue::getVersion).sum();
        if (found != counterVersion) {
            throw new IllegalStateException("the cluster has applied " + found + " writes, but "
                    + (counterVersion - 1) + " were acknowledged");
        }
        return response.getHeader().getRevision();
    }

    /// Sends large transactions whose comparison fails, so that they only fill the log.
    void fillLog(int megabytes) throws InterruptedException {
        for (int sent = 0; sent < megabytes; sent++) {
            client.ask(KvService.class, KvService::txn, putCounterIf(-1, ONE_MEGABYTE).build());
        }
    }

    private static TxnRequest.Builder putCounterIf(long version, ByteString value) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(COUNTER_KEY)
                        .setTarget(Compare.CompareTarget.VERSION).setVersion(version))
                .addSuccess(RequestOp.newBuilder().setRequestPut(
                        PutRequest.newBuilder().setKey(COUNTER_KEY).setValue(value)));
    }
}
