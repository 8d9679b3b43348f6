package kv.admin.frame;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import kv.admin.frame.Parameter.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedNumbersTest {

    private static final List<Parameter> REVISION =
            List.of(new Parameter("revision", Type.INTEGER, true, ""));

    @ParameterizedTest
    @ValueSource(strings = {"4438", "4,438", " 4,438 "})
    void aParameterTakesARevisionAsItIsPrinted(String text) {
        assertEquals(4438, Values.ofQuery(REVISION, Map.of("revision", List.of(text)))
                .number("revision", 0));
        assertEquals(4438, Values.ofBody(REVISION, "{\"revision\":\"" + text + "\"}")
                .number("revision", 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1,5", "4.438", "44,38", "1e3", "9,999,999,999,999,999,999"})
    void refusesWhatMayMeanAnotherNumber(String text) {
        assertThrows(Refusal.class, () -> TypedNumbers.whole(text));
    }

    @Test
    void readsALeaseWithLeadingZeros() {
        assertEquals(0x2027, TypedNumbers.leaseId(" 0000000000002027"));
        assertEquals(-1, TypedNumbers.leaseId("FFFFFFFFFFFFFFFF"));
        assertEquals(0, TypedNumbers.leaseId(""));
        assertThrows(Refusal.class, () -> TypedNumbers.leaseId("1h"));
    }

    @Test
    void readsALeaseAsJsonAndEtcdctlPrintIt() {
        assertEquals(7587862072907194597L, TypedNumbers.leaseId("7587862072907194597"));
        assertEquals(-42, TypedNumbers.leaseId("-00000000000002a"));
        assertThrows(Refusal.class, () -> TypedNumbers.leaseId("9".repeat(19)));
    }

    @ParameterizedTest
    @CsvSource({"3 MB, 3000000", "3.0 MB, 3000000", "3.0 MiB, 3145728", "' 27 B ', 27"})
    void readsSizes(String text, long bytes) {
        assertEquals(bytes, TypedNumbers.bytes(text));
    }

    @ParameterizedTest
    @CsvSource({"3600, 3600", "'3,600', 3600", "90 s, 90", "5 min, 300", "2 h, 7200",
        "3 days, 259200", "1h30m, 5400", "1 Hour 30 minutes, 5400", "1500ms, 2"})
    void readsDurations(String text, long seconds) {
        assertEquals(seconds, TypedNumbers.seconds(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-5", "1 30", "2 months", "soon"})
    void refusesOtherDurations(String text) {
        assertThrows(Refusal.class, () -> TypedNumbers.seconds(text));
    }
}
