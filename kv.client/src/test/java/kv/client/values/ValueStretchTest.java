package kv.client.values;

import static com.google.protobuf.ByteString.copyFromUtf8;

import java.io.IOException;
import java.time.ZoneOffset;
import java.util.Optional;
import kv.client.copy.ImportFile;
import kv.client.history.RevisionOrTime;
import kv.client.keys.SearchText;
import kv.client.metrics.Scrape;
import kv.client.syntax.Syntax;
import kv.testing.Stretch;
import org.junit.jupiter.api.Test;

/// What any writer of a value, or the author of a file, can give to kvsh and the console.
class ValueStretchTest {

    private static final int LIMIT = 1 << 19;

    @Test
    void viewsOfValues() {
        Stretch.upTo(LIMIT / 16, text -> ValueForms.of(copyFromUtf8(text))).check("[<<1>>]",
                "<<[>><<]>>", "[\"<<a >>\"]", "[\"<<1:>>\"]", "<<a\r>>", "<< >>", "<<a{n}: b\n>>");
    }

    @Test
    void syntaxChecks() {
        Stretch.upTo(LIMIT, text -> Syntax.JSON.check(copyFromUtf8(text)))
                .check("{<<\"a{n}\":1,>>\"b\":1}", "<<[>>");
        Stretch.upTo(LIMIT / 8, text -> Syntax.YAML.check(copyFromUtf8(text)))
                .check("a: <<b>>", "a: |\n<< b\n>>", "<<- >>", "[<<a, >>]", "<<[>>");
    }

    @Test
    void imports() {
        Stretch.upTo(LIMIT, text -> new ImportFile(
                copyFromUtf8(text)::newInput, Optional.empty(), ImportFile.TtlUse.APPLY))
                .orRefusedWith(IOException.class).check(
                        "<<{\"key\":\"/{n}\",\"value\":\"b\"}\n>>",
                        "{\"key\":\"/a\",\"value_json\":[<<1,>>1]}",
                        "{\"key\":\"/a\",\"value_json\":<<[>><<]>>}",
                        "{\"key\":\"/a\",\"value_lines\":[<<\"b\",>>\"b\"]}",
                        "{\"key\":\"/a\",\"value\":\"b\",\"lease\":<<1>>}");
    }

    @Test
    void searches() {
        Stretch.upTo(LIMIT, text -> SearchText
                .matcher(copyFromUtf8(text.substring(text.length() / 2) + "b"), false, false)
                .test(copyFromUtf8(text))).check("<<a>>");
    }

    @Test
    void revisionsAndTimes() {
        Stretch.upTo(LIMIT, text -> RevisionOrTime.parse(text, ZoneOffset.UTC))
                .check("<<1>>", "<<1s>>", "-<<1s>>");
    }

    @Test
    void metrics() {
        Stretch.upTo(LIMIT, text -> Scrape.of(text).value("a"))
                .check("a{b=\"<<c>>\"} 1", "a{<<b>>} 1", "<<a{b=\"{n}\"} 1\n>>");
    }
}
