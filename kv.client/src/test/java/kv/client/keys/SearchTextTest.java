package kv.client.keys;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SearchTextTest {

    private static Predicate<ByteString> pattern(String text) {
        return SearchText.matcher(copyFromUtf8(text), false, true);
    }

    private static void assertRefused(String reason, String text) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> pattern(text)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void ignoresCaseWithoutMakingTheTextAPattern() {
        Predicate<ByteString> text = SearchText.matcher(copyFromUtf8("köln.d{9999}"), true, false);
        assertTrue(text.test(ByteString.fromHex("ffc3").concat(copyFromUtf8("KÖLN.D{9999}"))));
        assertFalse(text.test(copyFromUtf8("köln-d{9999}")));
    }

    @Test
    void findsPatterns() {
        assertTrue(pattern("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$")
                .test(copyFromUtf8("/id/01234567-89ab-cdef-0123-456789abcdef")));
        assertFalse(pattern("^db").test(copyFromUtf8("DB db")));
        assertFalse(pattern("(.*a){20}b").test(copyFromUtf8("a".repeat(5_000))));
    }

    @Test
    void refusesBrokenAndHugePatterns() {
        assertRefused("missing closing )", "(a");
        assertRefused("at most 500 bytes", "a".repeat(501));
        assertRefused("too complex", "a{999}b{999}");
        assertRefused("too complex", "((a{999}){999,}){1,999}");
        assertRefused("too complex", "a{999}\\Q\\E{999}\\Q\\E{999}");
    }

    @Test
    void anyPatternWorksOrIsRefused() {
        String[] parts = "( ) (?i) [ ] { } {999} {0} {2,} \\ \\Q \\E * ? | ^ a é -".split(" ");
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            String text = random.ints(random.nextInt(9), 0, parts.length)
                    .mapToObj(part -> parts[part]).collect(Collectors.joining());
            try {
                pattern(text).test(copyFromUtf8(text));
            } catch (IllegalArgumentException e) {
                assertTrue(e.getMessage().startsWith("the pattern is"), text);
            }
        }
    }
}
