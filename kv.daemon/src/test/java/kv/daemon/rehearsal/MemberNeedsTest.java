package kv.daemon.rehearsal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.util.Collections;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import org.junit.jupiter.api.Test;

class MemberNeedsTest {

    private final MemberNeeds needs = new MemberNeeds();

    @Test
    void theLargestMeasurementDecides() {
        needs.onMeasurement(168_000_000, 6_200_000_000L);
        needs.onMeasurement(1, 1);

        assertEquals("--memory-limit=896MiB --quota-backend-bytes=8GiB", needs.flags());
        assertEquals("the data takes 5.8 GiB; a member needs 29 GiB when its quota is full",
                needs.disk());
    }

    @Test
    void requestsAboveTheDefaultLimitsNeedFlags() {
        TxnRequest inner = TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(128,
                RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                        .setValue(ByteString.copyFrom(new byte[16_000]))).build())).build();
        needs.onCommand(InternalRaftRequest.newBuilder().setTxn(TxnRequest.newBuilder()
                .addFailure(RequestOp.newBuilder().setRequestTxn(inner))).build());

        assertEquals("--memory-limit=320MiB --quota-backend-bytes=2GiB --max-request-bytes=3145728"
                + " --max-txn-ops=129", needs.flags());
    }
}
