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
class AllowanceTest {

    private static final long SECOND = 1_000_000_000;
    private static final long START = -5 * SECOND;

    private static Limit limit(String fields) {
        return Limit.of(ReportJson.read("{" + fields + "}", LimitRecord.class));
    }

    private static int admitted(Allowance allowance, int calls, long nowNs) {
        long before = allowance.refused();
        for (int i = 0; i < calls; i++) {
            try {
                allowance.check(nowNs);
                allowance.use(1, 0, nowNs);
            } catch (KvException refusal) {
                assertEquals(StatusCode.RESOURCE_EXHAUSTED, refusal.status());
            }
        }
        return (int) (calls - allowance.refused() + before);
    }

    @Test
    void requestsOfOneSecondPassAtOnceAndRefusedOnesCostNothing() {
        var allowance = new Allowance(limit("user: a, requests_per_second: 100"), START);

        assertEquals(100, admitted(allowance, 1_000, START));
        assertEquals(10, admitted(allowance, 1_000, START + SECOND / 10));
        assertEquals(100, admitted(allowance, 1_000, START + 60 * SECOND));
    }

    @Test
    void aLargeResponseIsPaidForAfterwards() {
        var allowance = new Allowance(limit("user: a, bytes_per_second: 1000"), START);
        allowance.use(0, 5_000, START);

        assertEquals(0, admitted(allowance, 1, START + 4 * SECOND));
        assertEquals(1, admitted(allowance, 1, START + 4 * SECOND + 1));
    }

    @Test
    void aHugeDebtDoesNotOverflow() {
        var allowance = new Allowance(limit("user: a, bytes_per_second: 1"), START);
        allowance.use(0, Long.MAX_VALUE, START);
        allowance.use(0, Long.MAX_VALUE, START);

        assertEquals(0, admitted(allowance, 1, START + 3_000 * SECOND));
        assertEquals(1, admitted(allowance, 1, START + 3_600 * SECOND));
    }

    @Test
    void allSpellingsOfAnAddressAreOne() {
        String name = limit("address: 'FE80::1', requests_per_second: 1").subject().name();

        assertEquals(name, Subject.host("[fe80::1%2]"));
        assertEquals(name, Subject.host("[fe80:0:0:0:0:0:0:1]"));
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
