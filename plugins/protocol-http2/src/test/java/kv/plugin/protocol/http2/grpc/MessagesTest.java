package kv.plugin.protocol.http2.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.util.Collections;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.ElementLimit;
import kv.api.pb.etcdserverpb.AuthUserAddRequest;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessagesTest {

    private static TxnRequest nested(int levels) {
        TxnRequest txn = TxnRequest.getDefaultInstance();
        for (int i = 0; i < levels; i++) {
            txn = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(txn)).build();
        }
        return txn;
    }

    @Test
    void decodesTransactionsWithinTransactions() {
        TxnRequest txn = nested(128);

        assertEquals(txn, Messages.decode(TxnRequest.parser(), txn.toByteArray()));
        assertThrows(KvException.class,
                () -> Messages.decode(TxnRequest.parser(), nested(200).toByteArray()));
    }

    /// A proxy forwards them.
    @Test
    void keepsUnknownFieldsUpToTheLimit() {
        TxnRequest txn = withUnknownFields(FieldLimits.MAX_UNKNOWN_FIELDS, false);

        assertEquals(txn, Messages.decode(TxnRequest.parser(), txn.toByteArray()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusesMoreUnknownFields(boolean inGroup) {
        byte[] txn = withUnknownFields(FieldLimits.MAX_UNKNOWN_FIELDS + 1, inGroup).toByteArray();

        var refusal = assertThrows(KvException.class,
                () -> Messages.decode(TxnRequest.parser(), txn));
        assertEquals("kvd: the request has more than 4096 unknown fields", refusal.getMessage());
    }

    private static TxnRequest withUnknownFields(int count, boolean inGroup) {
        UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();
        for (int number = 1; number <= count; number++) {
            fields.mergeField(number, UnknownFieldSet.Field.newBuilder().addFixed32(0).build());
        }
        UnknownFieldSet group = UnknownFieldSet.newBuilder().addField(1,
                UnknownFieldSet.Field.newBuilder().addGroup(fields.build()).build()).build();
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addFailureBuilder().getRequestPutBuilder().setLease(1)
                .setUnknownFields(inGroup ? group : fields.build());
        return txn.build();
    }

    @Test
    void limitsTheElementsOfAllListsTogether() {
        int most = (int) ElementLimit.MAX_ELEMENTS;
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addFailureBuilder().getRequestTxnBuilder()
                .addAllCompare(Collections.nCopies(most - 1, Compare.getDefaultInstance()));
        assertEquals(most - 1, Messages.decode(TxnRequest.parser(), txn.build().toByteArray())
                .getFailure(0).getRequestTxn().getCompareCount());

        assertRefused(ErrorCode.TOO_MANY_OPS,
                txn.addSuccess(RequestOp.getDefaultInstance()).build());
        assertRefused(ErrorCode.REQUEST_TOO_LARGE, MemberAddRequest.newBuilder()
                .addAllPeerURLs(Collections.nCopies(most + 1, "a")).build());
        assertRefused(ErrorCode.REQUEST_TOO_LARGE, WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .addAllFiltersValue(Collections.nCopies(most + 1, 1))).build());
    }

    private static void assertRefused(ErrorCode code, Message request) {
        assertEquals(Optional.of(code), assertThrows(KvException.class,
                () -> Messages.decode(request.getParserForType(), request.toByteArray())).code());
    }

    @Test
    void rejectsInvalidMessagesWithEtcdsText() {
        var garbage = assertThrows(KvException.class,
                () -> Messages.decode(TxnRequest.parser(), new byte[] {0x0A, 0x7F, 1}));
        assertEquals(StatusCode.INTERNAL, garbage.status());
        assertEquals("grpc: error unmarshalling request: "
                + "proto: cannot parse invalid wire-format data", garbage.getMessage());

        var text = assertThrows(KvException.class, () -> Messages.decode(
                AuthUserAddRequest.parser(), new byte[] {0x0A, 1, (byte) 0xFF}));
        assertEquals("grpc: error unmarshalling request: string field contains invalid UTF-8",
                text.getMessage());
    }
}
