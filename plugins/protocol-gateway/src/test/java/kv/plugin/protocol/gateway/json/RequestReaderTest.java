package kv.plugin.protocol.gateway.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.ElementLimit;
import kv.api.pb.etcdserverpb.AlarmRequest;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestReaderTest {

    private static <M extends MessageLite> M read(Parser<M> type, String json) {
        return RequestReader.only(type, json.getBytes(StandardCharsets.UTF_8));
    }

    private static RangeRequest range(String json) {
        return read(RangeRequest.parser(), json);
    }

    private static String refusal(Parser<?> type, String json) {
        KvException refusal = assertThrows(KvException.class, () -> read(
                cast(type), json));
        assertEquals(StatusCode.INVALID_ARGUMENT, refusal.status());
        return refusal.getMessage();
    }

    @SuppressWarnings("unchecked") // all parsers read messages
    private static Parser<MessageLite> cast(Parser<?> type) {
        return (Parser<MessageLite>) type;
    }

    @Test
    void limitsTheElementsOfARequest() {
        String json = "{\"compare\":[" + "{},".repeat((int) ElementLimit.MAX_ELEMENTS) + "{}]}";
        assertEquals("etcdserver: too many operations in txn request",
                refusal(TxnRequest.parser(), json));
    }

    @Test
    void acceptsBothSpellingsOfAName() {
        RangeRequest expected = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("foo")).setRangeEnd(ByteString.copyFromUtf8("g"))
                .setKeysOnly(true).build();
        assertEquals(expected,
                range("{\"key\":\"Zm9v\",\"range_end\":\"Zw==\",\"keys_only\":true}"));
        assertEquals(expected, range("{\"key\":\"Zm9v\",\"rangeEnd\":\"Zw\",\"keysOnly\":true}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " \n", "{}", "{\"key\":null}",
            "{\"nope\":{\"a\":[1,{\"b\":null}]}}",
            "{\"sort_order\":\"NOPE\"}", "{} trailing", "{}{\"key\":\"Zm9v\"}"})
    void ignoresWhatMeansNothing(String json) {
        assertEquals(RangeRequest.getDefaultInstance(), range(json));
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', value = {
        "5, 5", "`\"5\"`, 5", "-1, -1", "5.0, 5", "5e2, 500", "0e999999999, 0",
        "9223372036854775807, 9223372036854775807"})
    void takesIntegersInAnyForm(String json, long value) {
        assertEquals(value, range("{\"limit\":" + json + "}").getLimit());
    }

    @Test
    void acceptsLargeUnsignedIntegers() {
        assertEquals(-1L, read(AlarmRequest.parser(), "{\"memberID\":\"18446744073709551615\"}")
                .getMemberID());
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void refusesFractionsWithoutComputingThem() {
        assertEquals("proto: invalid value for uint64 field memberID: 1e-500000000",
                refusal(AlarmRequest.parser(), "{\"memberID\":1e-500000000}"));
        assertEquals(500, read(AlarmRequest.parser(), "{\"memberID\":5.0e2}").getMemberID());
        assertEquals(0, read(AlarmRequest.parser(), "{\"memberID\":0e-500000000}").getMemberID());
    }

    @Test
    void takesEnumsByNameAndNumber() {
        assertEquals(2, range("{\"sort_order\":\"DESCEND\"}").getSortOrderValue());
        assertEquals(2, range("{\"sort_order\":2}").getSortOrderValue());
        assertEquals(9, range("{\"sort_order\":9}").getSortOrderValue());
    }

    @Test
    void acceptsBothAlphabetsOfBase64() {
        ByteString expected = ByteString.copyFrom(new byte[] {-1, -17});
        assertEquals(expected, range("{\"key\":\"/+8=\"}").getKey());
        assertEquals(expected, range("{\"key\":\"_-8\"}").getKey());
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', delimiter = '|', value = {
        "{\"key\":5} | proto: invalid value for bytes field key: 5",
        "{\"key\":[]} | proto: invalid value for bytes field key: [",
        "{\"key\":\"Zm9v!\"} | proto: invalid value for bytes field key: \"Zm9v!\"",
        "{\"limit\":1.5} | proto: invalid value for int64 field limit: 1.5",
        "{\"limit\":\"\"} | proto: invalid value for int64 field limit: \"\"",
        "{\"limit\":\"07\"} | proto: invalid value for int64 field limit: \"07\"",
        "{\"limit\":\"+7\"} | proto: invalid value for int64 field limit: \"+7\"",
        "{\"limit\":true} | proto: invalid value for int64 field limit: true",
        "{\"limit\":1e999999999} | proto: invalid value for int64 field limit: 1e999999999",
        "{\"limit\":1e-999999999} | proto: invalid value for int64 field limit: 1e-999999999",
        "{\"limit\":\"9223372036854775808\"} "
                + "| proto: invalid value for int64 field limit: \"9223372036854775808\"",
        "{\"serializable\":\"true\"} | proto: invalid value for bool field serializable: \"true\"",
        "{\"key\":\"\",\"key\":\"\"} | proto: duplicate field \"key\"",
        "{\"range_end\":\"\",\"rangeEnd\":\"\"} | proto: duplicate field \"rangeEnd\"",
        "[] | proto: syntax error: unexpected token [",
        "null | proto: syntax error: unexpected token null",
        "{ | unexpected EOF",
        "{\"key\":\"\",} | invalid JSON at line 1 column 12",
        "{'key':''} | invalid JSON at line 1 column 3"})
    void refusesWhatIsNoSuchMessage(String json, String text) {
        assertEquals(text, refusal(RangeRequest.parser(), json));
    }

    @Test
    void rejectsTwoFieldsOfAOneof() {
        assertEquals("proto: error parsing \"value\", oneof etcdserverpb.Compare.target_union"
                        + " is already set",
                refusal(Compare.parser(), "{\"version\":0,\"value\":\"\"}"));
        assertEquals(Compare.TargetUnionCase.VALUE,
                read(Compare.parser(), "{\"version\":null,\"value\":\"\"}").getTargetUnionCase());
    }

    @Test
    void rejectsAValueInsteadOfAList() {
        assertEquals("proto: syntax error: unexpected token \"http://a:1\"",
                refusal(MemberAddRequest.parser(), "{\"peerURLs\":\"http://a:1\"}"));
    }

    @Test
    void rejectsUnpairedSurrogates() {
        assertTrue(refusal(MemberAddRequest.parser(), "{\"peerURLs\":[\"\\ud800\"]}")
                .startsWith("invalid JSON at line 1 column "));
    }

    @Test
    void rejectsExpensiveNumbers() {
        String text = refusal(RangeRequest.parser(), "{\"limit\":\"" + "9".repeat(1 << 20) + "\"}");
        assertTrue(text.length() < 200, text);
    }

    /// The maximum nesting depth must be the same as for gRPC messages.
    @Test
    void acceptsNestedTransactionsUpToALimit() {
        TxnRequest read = read(TxnRequest.parser(), nested(128));
        int depth = 0;
        while (read.getSuccessCount() > 0) {
            RequestOp only = read.getSuccess(0);
            read = only.getRequestTxn();
            depth++;
        }
        assertEquals(128, depth);
        refusal(TxnRequest.parser(), nested(131));
        refusal(TxnRequest.parser(), "{\"nope\":" + "[".repeat(100_000));
    }

    private static String nested(int depth) {
        return "{\"success\":[{\"request_txn\":".repeat(depth) + "{}" + "}]}".repeat(depth);
    }

    @Test
    void readsConsecutiveObjects() {
        var requests = new RequestReader("{\"ID\":\"7\"}{\"ID\":8} \n{} nope".getBytes(
                StandardCharsets.UTF_8));
        assertEquals(7, requests.next(LeaseKeepAliveRequest.parser()).orElseThrow().getID());
        assertEquals(8, requests.next(LeaseKeepAliveRequest.parser()).orElseThrow().getID());
        assertEquals(0, requests.next(LeaseKeepAliveRequest.parser()).orElseThrow().getID());
        assertThrows(KvException.class, () -> requests.next(LeaseKeepAliveRequest.parser()));
    }

    @Test
    void readsOrRefusesDamagedRequests() {
        String valid = """
                {"compare":[{"target":"MOD","result":1,"key":"YQ==","mod_revision":"12e1"}],
                 "success":[{"requestTxn":{"failure":[{"request_put":{"lease":7,"prevKv":true}}]}},
                            {"request_range":{"key":"\\u0059Q","limit":1.0,"other":[null]}}]}""";
        assertEquals(2, read(TxnRequest.parser(), valid).getSuccessCount());
        var random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            int at = random.nextInt(valid.length());
            int from = random.nextInt(valid.length() - 9);
            String inserted = random.nextBoolean() ? Character.toString(random.nextInt(256))
                    : valid.substring(from, from + random.nextInt(9)).repeat(random.nextInt(20));
            String damaged = new StringBuilder(valid)
                    .replace(at, at + random.nextInt(6), inserted).toString();
            try {
                read(TxnRequest.parser(), damaged);
            } catch (KvException refusal) {
                assertEquals(StatusCode.INVALID_ARGUMENT, refusal.status(), damaged);
            }
        }
    }
}
