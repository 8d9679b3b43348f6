package kv.admin.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kv.admin.frame.Parameter;
import kv.admin.frame.Parameter.Type;
import kv.admin.frame.Refusal;
import kv.admin.frame.Values;
import org.junit.jupiter.api.Test;

class DraftTest {

    private static final List<Parameter> DECLARED = Stream.of("if", "then", "else")
            .map(name -> new Parameter(name, Type.ARRAY, false, "")).toList();
    private static final String VALID = """
            {"if":[{"key64":"/w==","target":"lease","is":"=","value":"1f"}],
             "then":[{"do":"get","key":"a","prefix":true}],
             "else":[{"do":"put","key":"a","value":"b","lease":"2"}]}""";

    private static Draft draft(String json) {
        Values values = Values.ofBody(DECLARED, json);
        assertNotNull(values.summary());
        return Draft.of(values);
    }

    @Test
    void limitsWhatAGetReads() {
        assertEquals(100, draft(VALID).then().getFirst().request().getRequestRange().getLimit());
    }

    @Test
    void refusesAKeyInTwoSpellings() {
        assertThrows(Refusal.class, () -> draft(VALID.replace("\"is\"", "\"key\":\"a\",\"is\"")));
    }

    @Test
    void refusesAPutWithTwoKindsOfExpiry() {
        assertThrows(Refusal.class,
                () -> draft(VALID.replace("\"lease\":", "\"ttl\":\"1h\",\"lease\":")));
    }

    @Test
    void refusesToJoinTheQueueOfALock() {
        assertThrows(Refusal.class, () -> draft(VALID.replace("\"a\",\"value", "\"a/2\",\"value")));
    }

    @Test
    void readsOrRefusesDamagedRequests() {
        assertThrows(Refusal.class, () -> draft("{\"if\":" + "[".repeat(100_000)));
        var random = new Random(1);
        List<String> pieces = List.of("", "null", "[", "]", "{}", ",", "\"", "\\u", "-1e99", "\0");
        for (int i = 0; i < 5_000; i++) {
            int at = random.nextInt(VALID.length());
            String damaged = new StringBuilder(VALID).replace(at, at + random.nextInt(8),
                    pieces.get(random.nextInt(pieces.size()))).toString();
            try {
                draft(damaged).request(Draft.Operation::request);
            } catch (Refusal refusal) {
                assertEquals(400, refusal.status(), damaged);
            }
        }
    }
}
