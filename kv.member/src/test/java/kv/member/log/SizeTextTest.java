package kv.member.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeTextTest {

    @ParameterizedTest
    @CsvSource({"0, 0 B", "999, 999 B", "4096, 4.1 kB", "28672, 29 kB", "32768, 33 kB",
        "9960, 10 kB", "9223372036854775807, 9.2 EB"})
    void isAsEtcdsLogHasIt(long bytes, String text) {
        assertEquals(text, SizeText.of(bytes));
    }
}
