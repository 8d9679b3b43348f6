package kv.client.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.ResponseOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.TxnResponse;
import kv.api.pb.mvccpb.KeyValue;
import kv.client.keys.TxnPreview.Detail;
import kv.client.keys.TxnPreview.Step;
import org.junit.jupiter.api.Test;

class TxnPreviewTest {

    private static final ByteString A = ByteString.copyFromUtf8("a");
    private static final ByteString B = ByteString.copyFromUtf8("b");
    private static final ByteString C = ByteString.copyFromUtf8("c");
    private static final RequestOp PUT =
            RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(B)).build();
    private static final RequestOp DELETE = RequestOp.newBuilder().setRequestDeleteRange(
            DeleteRangeRequest.newBuilder().setKey(B).setRangeEnd(C)).build();
    private static final TxnRequest REQUEST = TxnRequest.newBuilder()
            .addCompare(Compare.newBuilder().setKey(A)).addSuccess(PUT).addFailure(DELETE).build();

    private TxnRequest sent;

    /// Asks a cluster in which each read finds its first key.
    private TxnPreview preview(boolean holds, Detail detail) {
        return TxnPreview.of(REQUEST, detail, request -> {
            sent = request;
            TxnResponse.Builder response = TxnResponse.newBuilder().setSucceeded(holds);
            (holds ? request.getSuccessList() : request.getFailureList()).forEach(read ->
                    response.addResponses(ResponseOp.newBuilder()
                            .setResponseRange(found(read.getRequestRange().getKey()))));
            return response.build();
        });
    }

    private static RangeResponse found(ByteString key) {
        return RangeResponse.newBuilder().addKvs(KeyValue.newBuilder().setKey(key)).build();
    }

    @Test
    void onlyReads() {
        preview(true, new Detail(3, false, false));
        RangeRequest.Builder range = RangeRequest.newBuilder().setKey(B).setLimit(3);
        assertEquals(TxnRequest.newBuilder().addAllCompare(REQUEST.getCompareList())
                .addSuccess(RequestOp.newBuilder().setRequestRange(range.build()))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(range.setRangeEnd(C).setKeysOnly(true))).build(), sent);
    }

    @Test
    void hasTheOperationsOfTheBranchThatWouldRun() {
        TxnPreview success = preview(true, new Detail(3, true, true));
        assertTrue(success.comparisonsHold());
        assertEquals(List.of(found(A)), success.comparedValues());
        assertEquals(List.of(new Step(PUT, found(B))), success.steps());

        TxnPreview failure = preview(false, new Detail(3, true, false));
        assertFalse(failure.comparisonsHold());
        assertEquals(List.of(), failure.comparedValues());
        assertEquals(List.of(new Step(DELETE, found(B))), failure.steps());
    }
}
