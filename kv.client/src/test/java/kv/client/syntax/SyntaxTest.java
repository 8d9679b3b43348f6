package kv.client.syntax;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SyntaxTest {

    private static Syntax of(String key, String value) {
        return Syntax.of(copyFromUtf8(key), copyFromUtf8(value));
    }

    private static void assertError(Syntax syntax, String text, int line, String problem) {
        SyntaxError error = syntax.check(copyFromUtf8(text)).orElseThrow();
        assertEquals(line, error.line(), error.sentence());
        assertTrue(error.problem().contains(problem), error.sentence());
    }

    @Test
    void recognizesTheKeyAndThenTheValue() {
        assertEquals(Syntax.JSON, of("a.JSON", "a: 1"));
        assertEquals(Syntax.YAML, of("a.yml", "[1]"));
        for (String json : List.of("\uFEFF [1]", "{\"a\" 1")) {
            assertEquals(Syntax.JSON, of("a", json), json);
        }
        for (String yaml : List.of("a: 1\na: 2", "- 1", "---\r\na: b: c")) {
            assertEquals(Syntax.YAML, of("a", yaml), yaml);
        }
        for (String text : List.of("", "12", "http://a:1", "[db]\na=1", "{{ a }}", "-----BEGIN")) {
            assertEquals(Syntax.TEXT, of("a", text), text);
        }
        assertEquals(Syntax.TEXT, Syntax.of(copyFromUtf8("a.json"), ByteString.fromHex("1f8b")));
    }

    @Test
    void anEditKeepsTheSyntaxOrGivesOne() {
        assertEquals(Syntax.YAML, Syntax.YAML.afterEdit(copyFromUtf8("a"), copyFromUtf8("word")));
        assertEquals(Syntax.JSON, Syntax.TEXT.afterEdit(copyFromUtf8("a"), copyFromUtf8("{\"")));
    }

    @Test
    void findsTheLineInJson() {
        assertError(Syntax.JSON, "{\r\n\"a\":1\r\n\"b\":2}", 3, "expected a comma or }");
        assertError(Syntax.JSON, "{\"a\":{\"a\":1},\n\"a\":2}", 2, "\"a\" appears twice");
        assertError(Syntax.JSON, "[1]\n[2]", 2, "unexpected text");
        assertError(Syntax.JSON, "[\"a\n\"]", 1, "no closing quote");
        assertError(Syntax.JSON, "", 1, "ends too early");
        assertEquals(2, Syntax.JSON.check(ByteString.fromHex("0a22e922")).orElseThrow().line());
    }

    @Test
    void findsTheLineInYaml() {
        assertError(Syntax.YAML, "a: 1\r\nb: c: d", 2, "not allowed");
        assertError(Syntax.YAML, "a:\n  a: a\n'a': 2", 3, "\"a\" appears twice");
        assertError(Syntax.YAML, "a: &x 1\n---\nb: *x", 3, "*x has no anchor");
        assertError(Syntax.YAML, "a: 'b\nc: d\n", 3, "begins at line 1");
        assertError(Syntax.YAML, "a: 1\n\1", 2, "U+0001");
        assertError(Syntax.YAML, "[".repeat(100_000), 1, "255 levels");
    }

    @Test
    void acceptsValidTexts() {
        for (String yaml : List.of("", "\uFEFFa: !Ref b\n---\na: [b, b, b]",
                "a: &x {b: 1}\nc:\n  <<: *x\n  b: 2", "a: " + "x😀".repeat(50_000))) {
            assertEquals(Optional.empty(), Syntax.YAML.check(copyFromUtf8(yaml)));
        }
        assertEquals(Optional.empty(),
                Syntax.JSON.check(copyFromUtf8("\uFEFF[{\"a\":1e999},{\"a\":null}]\r\n")));
    }

    @Test
    void anyMistakeHasALineOfItsText() {
        String[] parts = "{~}~[~]~\"~'~: ~,~\n~\r~\t~ ~- ~&a~*a~!~%~|~? ~\\~\\U~\\x~---~1~😀~\0"
                .split("~");
        var random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            String text = random.ints(random.nextInt(12), 0, parts.length)
                    .mapToObj(part -> parts[part]).collect(Collectors.joining());
            for (Syntax syntax : Syntax.values()) {
                int line = syntax.check(copyFromUtf8(text)).map(SyntaxError::line).orElse(1);
                assertTrue(line >= 1 && line <= text.lines().count() + 1, text);
            }
        }
    }
}
