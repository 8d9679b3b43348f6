package kv.client.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class MarkdownTextTest {

    @Test
    void markupStaysText() {
        assertEquals("\\*/a/\\* \\| \\[b\\] &lt;c> &amp; \\_kvd RANGE_END",
                MarkdownText.of("*/a/* | [b]\n<c> & _kvd RANGE_END"));
    }

    @Test
    void flagsAndUrlsBecomeCode() {
        assertEquals("With `--dry-run`, see `http://a:1/b_c`. -- ends flags",
                MarkdownText.of("With --dry-run, see http://a:1/b_c. -- ends flags"));
    }

    @Test
    void codeDoesNotEndACell() {
        assertEquals("<code>l&#124;s</code>", MarkdownText.code("l|s"));
    }
}
