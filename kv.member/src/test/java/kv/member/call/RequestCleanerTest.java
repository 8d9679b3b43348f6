package kv.member.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.Method;
import kv.api.method.Methods;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import org.junit.jupiter.api.Test;

/// Tries every message in every request, so a new field needs no new test.
class RequestCleanerTest {

    private static final int DEPTH = 5;
    /// No field of a request has this wire type.
    private static final UnknownFieldSet.Field FIXED =
            UnknownFieldSet.Field.newBuilder().addFixed32(7).build();

    /// The place of a message in a request.
    ///
    /// @param empty the message without any field
    /// @param request creates the request that has a given message in this place
    private record Place(Message empty, UnaryOperator<Message> request) {

        Message with(int number) {
            return request.apply(empty.toBuilder().setUnknownFields(
                    UnknownFieldSet.newBuilder().addField(number, FIXED).build()).build());
        }

        Message with(FieldDescriptor field, Object value) {
            return request.apply(empty.toBuilder()
                    .setField(field, field.isRepeated() ? List.of(value) : value).build());
        }

        List<FieldDescriptor> fields() {
            return empty.getDescriptorForType().getFields();
        }
    }

    private static List<Place> places() throws InvalidProtocolBufferException {
        List<Place> places = new ArrayList<>();
        for (Method<?, ?, ?> method : Methods.ALL) {
            var empty = (Message) method.requests().parseFrom(ByteString.EMPTY);
            collect(new Place(empty, UnaryOperator.identity()), 0, places);
        }
        return places;
    }

    private static void collect(Place place, int depth, List<Place> places) {
        places.add(place);
        for (FieldDescriptor field : place.fields()) {
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && depth < DEPTH) {
                Message inner = place.empty().toBuilder().newBuilderForField(field).build();
                collect(new Place(inner, value -> place.with(field, value)), depth + 1, places);
            }
        }
    }

    private static KvException refusal(Message request) {
        return assertThrows(
                KvException.class, () -> RequestCleaner.clean(request), request::toString);
    }

    @Test
    void dropsUnknownFieldsAtEveryDepth() throws InvalidProtocolBufferException {
        for (Place place : places()) {
            Message known = place.request().apply(place.empty());
            assertEquals(known, RequestCleaner.clean(place.with(1_000)));
            assertSame(known, RequestCleaner.clean(known));
        }
    }

    @Test
    void refusesEveryFieldWithTheWrongWireType() throws InvalidProtocolBufferException {
        for (Place place : places()) {
            for (FieldDescriptor field : place.fields()) {
                assertEquals(StatusCode.INTERNAL, refusal(place.with(field.getNumber())).status());
            }
        }
    }

    @Test
    void namesTheFieldAsEtcdDoes() throws InvalidProtocolBufferException {
        assertEquals("grpc: error unmarshalling request: proto: wrong wireType = 2 for field"
                + " PrevKv", refusal(PutRequest.parseFrom(new byte[] {0x22, 0})).getMessage());
    }

    @Test
    void refusesTextWithoutAnEncoding() throws InvalidProtocolBufferException {
        for (Place place : places()) {
            for (FieldDescriptor field : place.fields()) {
                if (field.getJavaType() == FieldDescriptor.JavaType.STRING) {
                    refusal(place.with(field, "a" + Character.MIN_HIGH_SURROGATE));
                    Message pair = place.with(field, Character.toString(0x1F600));
                    assertSame(pair, RequestCleaner.clean(pair));
                }
            }
        }
    }

    @Test
    void limitsTheNestingAsTheProtocolsDo() {
        TxnRequest deepest = nested(130);
        assertSame(deepest, RequestCleaner.clean(deepest));
        assertEquals(Optional.of(ErrorCode.TOO_MANY_OPS),
                assertThrows(KvException.class, () -> RequestCleaner.clean(nested(20_000))).code());
    }

    private static TxnRequest nested(int levels) {
        TxnRequest txn = TxnRequest.getDefaultInstance();
        for (int i = 0; i < levels; i++) {
            txn = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(txn)).build();
        }
        return txn;
    }
}
