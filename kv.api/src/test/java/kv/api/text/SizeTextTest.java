package kv.api.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeTextTest {

    @ParameterizedTest
    @CsvSource({"0, 0 B", "999, 999 B", "4096, 4.1 kB", "28672, 29 kB", "32768, 33 kB",
        "9960, 10 kB", "1000, 1.0 kB", "16384, 16 kB", "2147483648, 2.1 GB", "9960000, 10 MB",
        "9223372036854775807, 9.2 EB"})
    void isAsEtcdsLogHasIt(long bytes, String text) {
        assertEquals(text, SizeText.of(bytes));
    }

    @ParameterizedTest
    @CsvSource({"0, 0 bytes", "1023, 1023 bytes", "4096, 4.0 KiB", "28672, 28 KiB",
        "2147483648, 2.0 GiB", "1125899906842624, 1024 TiB"})
    void hasBinaryUnitsForTheConsole(long bytes, String text) {
        assertEquals(text, SizeText.binary(bytes));
    }

    @ParameterizedTest
    @CsvSource({"8GB, 8589934592", "8 GiB, 8589934592", "8 GB, 8000000000", "1.5k, 1536",
        "0.0001k, 1", "7 B, 7", "1.5, -1", "1.5 B, -1", "'1,5k', -1", "9.3 EB, -1", "-1k, -1"})
    void onlyEtcdctlsFormIsDecimal(String text, long bytes) {
        assertEquals(bytes, SizeText.parse(text).orElse(-1));
    }

    @Test
    void randomSizesReadBackWithinTheirRounding() {
        var random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            long bytes = random.nextLong() >>> random.nextInt(2, Long.SIZE);
            for (String text : List.of(SizeText.of(bytes), SizeText.binary(bytes))) {
                assertEquals(bytes, SizeText.parse(text).orElseThrow(), bytes * 0.055, text);
            }
        }
    }
}
