package kv.api.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalLong;
import kv.testing.Stretch;
import org.junit.jupiter.api.Test;

/// Each parser of text with a megabyte.
class TextStretchTest {

    private static final int LIMIT = 1 << 20;

    @Test
    void durations() {
        Stretch.upTo(LIMIT, text -> {
            GoDuration.parseNs(text);
            GoDuration.parseNsWithDays(text);
            GoDuration.explain(text);
        }).check("<<1s>>", "<<1>>s", "1.<<1>>s", "<<1>> days", "<<1>>");
    }

    @Test
    void aDurationHasAtMost200Characters() {
        assertEquals(OptionalLong.of(100_000_000_000L), GoDuration.parseNs("1s".repeat(100)));
        assertEquals(OptionalLong.empty(), GoDuration.parseNs("+" + "1s".repeat(100)));
    }

    @Test
    void sizesAndTimes() {
        Stretch.upTo(LIMIT, SizeText::parseWithUnit).check("<<1>>k", "1.<<1>> GiB");
        Stretch.upTo(LIMIT, TimeText::parseZoned)
                .check("2026-01-02 03:04:05.<<1>>Z", "2026-01-02 03:04+<<1:>>");
    }

    @Test
    void secrets() {
        Stretch.upTo(LIMIT / 8, text -> SecretRedactor.redactArguments(List.of(text)))
                .check("<<http://a:b@c,>>", "<<://a:>>@", "--<<a-user>>=<<:>>", "--a=<<secret>>");
    }

    @Test
    void suggestions() {
        Stretch.upTo(LIMIT, text -> NameSuggestion.closest(text, List.of("name", "data-dir")))
                .check("<<a>>");
    }
}
