package kv.member.call.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.report.LimitRecord;
import kv.api.report.ReportJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a limit lets through, and which limits are valid.
class LimitAllowanceTest {

    private static final long SECOND_NS = 1_000_000_000;
    private static final long START_NS = -5 * SECOND_NS;

    private static RateLimit limit(String fields) {
        return RateLimit.of(ReportJson.read("{" + fields + "}", LimitRecord.class));
    }

    private static int countAdmitted(LimitAllowance allowance, int calls, long nowNs) {
        long before = allowance.refusalCount();
        for (int i = 0; i < calls; i++) {
            try {
                allowance.check(nowNs);
                allowance.consume(1, 0, nowNs);
            } catch (KvException refusal) {
                assertEquals(StatusCode.RESOURCE_EXHAUSTED, refusal.status());
            }
        }
        return (int) (calls - allowance.refusalCount() + before);
    }

    @Test
    void requestsOfOneSecondPassAtOnceAndRefusedOnesCostNothing() {
        var allowance = new LimitAllowance(limit("user: a, requests_per_second: 100"), START_NS);

        assertEquals(100, countAdmitted(allowance, 1_000, START_NS));
        assertEquals(10, countAdmitted(allowance, 1_000, START_NS + SECOND_NS / 10));
        assertEquals(100, countAdmitted(allowance, 1_000, START_NS + 60 * SECOND_NS));
    }

    @Test
    void aLargeResponseIsPaidForAfterwards() {
        var allowance = new LimitAllowance(limit("user: a, bytes_per_second: 1000"), START_NS);
        allowance.consume(0, 5_000, START_NS);

        assertEquals(0, countAdmitted(allowance, 1, START_NS + 4 * SECOND_NS));
        assertEquals(1, countAdmitted(allowance, 1, START_NS + 4 * SECOND_NS + 1));
    }

    @Test
    void aHugeDebtDoesNotOverflow() {
        var allowance = new LimitAllowance(limit("user: a, bytes_per_second: 1"), START_NS);
        allowance.consume(0, Long.MAX_VALUE, START_NS);
        allowance.consume(0, Long.MAX_VALUE, START_NS);

        assertEquals(0, countAdmitted(allowance, 1, START_NS + 3_000 * SECOND_NS));
        assertEquals(1, countAdmitted(allowance, 1, START_NS + 3_600 * SECOND_NS));
    }

    @Test
    void allSpellingsOfAnAddressAreOne() {
        String name = limit("address: 'FE80::1', requests_per_second: 1").subject().name();

        assertEquals(name, LimitSubject.host("[fe80::1%2]"));
        assertEquals(name, LimitSubject.host("[fe80:0:0:0:0:0:0:1]"));
        assertEquals(name, limit("address: '[fe80::1]', requests_per_second: 1").subject().name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"user: a", "requests_per_second: 1", "user: '', bytes_per_second: 1",
        "user: a, address: '10.0.0.1', bytes_per_second: 1", "user: a, bytes_per_second: -1",
        "user: a, requests_per_second: 0.5", "address: '10.1', bytes_per_second: 1",
        "address: '10.0.0.1:80', bytes_per_second: 1", "address: host, bytes_per_second: 1"})
    void refusesAnInvalidLimit(String fields) {
        assertEquals(StatusCode.INVALID_ARGUMENT,
                assertThrows(KvException.class, () -> limit(fields)).status());
    }
}
