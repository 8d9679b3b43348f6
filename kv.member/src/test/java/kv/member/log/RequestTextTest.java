package kv.member.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.util.Collections;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import org.junit.jupiter.api.Test;

class RequestTextTest {

    private static final PutRequest PUT = PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("a\"b")).setValue(ByteString.copyFromUtf8("secret"))
            .setLease(7).build();

    @Test
    void describesTheContentOfTransactions() {
        TxnRequest inner = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(PUT)).build();
        TxnRequest outer = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setTarget(Compare.CompareTarget.VALUE)
                        .setKey(PUT.getKey()).setValue(PUT.getValue()))
                .addSuccess(RequestOp.newBuilder().setRequestTxn(inner))
                .addFailure(RequestOp.newBuilder().setRequestRange(
                        RangeRequest.newBuilder().setKey(PUT.getKey()).setLimit(3)))
                .build();
        assertEquals("compare:<result:EQUAL target:VALUE key:\"a\\\"b\"> success:<request_txn:<"
                + "compare:<> success:<request_put:<key:\"a\\\"b\" value_size:6 lease:7>>"
                + " failure:<>>> failure:<request_range:<key:\"a\\\"b\" limit:3>>",
                RequestText.of(outer));
    }

    @Test
    void cutsLongKeysAndTransactions() {
        RequestOp put = RequestOp.newBuilder().setRequestPut(
                PUT.toBuilder().setKey(ByteString.copyFromUtf8("k".repeat(10_000)))).build();
        String one = "request_put:<key:\"" + "k".repeat(1_024) + "...\" value_size:6 lease:7> ";
        assertEquals("compare:<> success:<" + one.repeat(4) + "...> failure:<>", RequestText.of(
                TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(128, put)).build()));
    }
}
