package kv.client.keys;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeparatorTest {

    @ParameterizedTest
    @CsvSource({"/, /canary/, /beta, false, /beta/", "/, /canary/, /beta/, false, /beta/",
        "/, /a/key, /b/, true, /b/key", "/, key, /b/, true, /b/key", "/, /a/key, /b, true, /b",
        "::, a::key, b::, true, b::key", "::, a::, b, false, b::", "/, a/, '', false, ''"})
    void completesATypedName(
            String separator, String from, String typed, boolean single, String expected) {
        assertEquals(expected, new Separator(copyFromUtf8(separator))
                .newName(copyFromUtf8(from), copyFromUtf8(typed), single).toStringUtf8());
    }
}
