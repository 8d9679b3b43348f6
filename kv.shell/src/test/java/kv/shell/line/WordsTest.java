package kv.shell.line;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Random;
import kv.shell.render.GoText;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.Parser.ParseContext;
import org.junit.jupiter.api.Test;

class WordsTest {

    private static final String LETTERS = "ab2/ \t'\"\\;|>#&é\n\r$";

    @Test
    void quotesAndBackslashesKeepTextTogether() {
        assertEquals(List.of("put", "a b", "x y"), Words.of("put 'a b'  \"x y\"").texts());
        assertEquals(List.of("put", "a=x y", ""), Words.of("put a='x y' ''").texts());
        assertEquals(List.of("it's", "a b", "\"\\"), Words.of("it\\'s a\\ b \"\\\"\\\\\"").texts());
        assertEquals(List.of("{\"a\":\"x\\ny\"}", "\\n"),
                Words.of("'{\"a\":\"x\\ny\"}' \"\\n\"").texts());
        assertEquals(List.of("get", "a"), Words.of("get \\\n a").texts());
        assertEquals(List.of("put", "a b", ";", "get", "a;b", ";"),
                Words.of("put 'a b'; get a;b;").texts());
    }

    @Test
    void eachLineIsACommandUnlessItsEndIsQuoted() {
        assertEquals(List.of("put a 1", "put b 2"), Words.commands("put a 1\nput b 2"));
        assertEquals(List.of("txn", "", ""), Words.commands("txn\n\n"));
        assertEquals(List.of(""), Words.commands(""));
        assertEquals(List.of("put a '{\n\"b\": 1\n}'", "get a"),
                Words.commands("put a '{\n\"b\": 1\n}'\nget a"));
    }

    @Test
    void onlyPlainWordsAreOperators() {
        assertTrue(Words.of("a | b").list().get(1).isOperator("|"));
        assertFalse(Words.of("a '|' b").list().get(1).isOperator("|"));
        assertFalse(Words.of("a \\| b").list().get(1).isOperator("|"));
        for (String redirection : List.of("|", ">file", "2>/dev/null", "2>&1", "&>file")) {
            assertTrue(Words.of("del a " + redirection).list().getLast().isRedirection());
        }
        assertFalse(Words.of("put a '2>1'").list().getLast().isRedirection());
    }

    @Test
    void quotesInCommentsHaveNoMeaning() {
        assertEquals(0, Words.of("# don't").open());
        assertEquals(List.of("# don't", "put a 1", "get a; # it's"),
                Words.commands("# don't\nput a 1\nget a; # it's"));
        assertEquals(List.of("put", "a", "#1"), Words.of("put a #1").texts());
    }

    @Test
    void asksForMoreAsLongAsAQuoteIsOpen() {
        LineParser parser = new LineParser();
        String open = "put note 'it is";
        assertThrows(EOFError.class,
                () -> parser.parse(open, open.length(), ParseContext.ACCEPT_LINE));
        parser.verbatim(true);
        parser.parse(open, open.length(), ParseContext.ACCEPT_LINE);
    }

    /// What Tab inserts must be read as the word that was offered.
    @Test
    void completedWordsAreReadAsTheyWereOffered() {
        Random random = new Random(17);
        for (int i = 0; i < 20_000; i++) {
            String word = text(random) + "z";
            String before = "get " + List.of("", "'", "\"").get(random.nextInt(3))
                    + "b".repeat(random.nextInt(2));
            CompletingParsedLine line = (CompletingParsedLine) new LineParser()
                    .parse(before + " rest", before.length(), ParseContext.COMPLETE);
            String completed = before.substring(0, before.length() - line.rawWordCursor())
                    + line.escape(word, true);
            assertEquals(List.of("get", word), Words.of(completed).texts(), completed);
            assertFalse(Words.of(completed).list().getLast().isRedirection(), completed);
            assertEquals(List.of("get", word),
                    Command.at(completed, 0, Map.of("a", "1", "z", "2"), true).words(), completed);
        }
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(6); i > 0; i--) {
            text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return text.toString();
    }

    @Test
    void typedBytesSurviveAfterAnyText() {
        Random random = new Random(17);
        for (int i = 0; i < 2_000; i++) {
            byte[] bytes = new byte[random.nextInt(5)];
            random.nextBytes(bytes);
            ByteString typed = ByteString.copyFrom(bytes);
            assertEquals(ByteString.copyFromUtf8("é💀").concat(typed),
                    TypedBytes.of("é💀" + TypedBytes.text(typed)));
        }
    }

    @Test
    void theValueOfAVariableIsOneWordAndNoOperator() {
        Random random = new Random(17);
        for (int i = 0; i < 2_000; i++) {
            String value = text(random) + "$v";
            assertEquals(List.of("put", value, value, "$v"),
                    Command.at("put $v \"${v}\" '$v'", 0, Map.of("v", value), true).words());
        }
    }

    @Test
    void binaryKeysCanBeTypedAsTheyArePrinted() {
        Random random = new Random(17);
        for (int i = 0; i < 2_000; i++) {
            byte[] bytes = new byte[random.nextInt(5)];
            random.nextBytes(bytes);
            ByteString key = ByteString.copyFrom(bytes).concat(TypedBytes.of("\1💀\u200b"));
            String line = "get " + GoText.quoted(key);
            assertEquals(key, TypedBytes.of(Command.at(line, 0, Map.of(), true).words().getLast()));
            Words.of("$'\\" + text(random) + "\\U" + random.nextInt() + "\\ud800'");
        }
        assertEquals("\\xff", Command.at("\"\\xff\"", 0, Map.of(), false).words().getFirst());
        assertEquals("\\n", Command.at("\"\\n\"", 0, Map.of(), true).words().getFirst());
    }

    @Test
    void dollarQuotesHaveEscapes() {
        assertEquals(List.of("a\udcff\0\n'\\qb", "$'x'"),
                Words.of("a$'\\xff\\0\\n\\'\\q'b \"$'x'\"").texts());
    }

    @Test
    void findsTheCommandsAfterARedirection() {
        assertEquals(List.of("mv", "cd", "ls"), Command.at(
                "get a 2>&1 | diff - '; cp' >f; mv a b&&cd || ls", 0, Map.of(), true).laterNames());
    }

    @Test
    void anyJsonIsOneWordAndAnyPartOfItCanBeSplit() {
        Random random = new Random(17);
        Gson gson = new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
        for (int i = 0; i < 2_000; i++) {
            String json = gson.toJson(Map.of(text(random),
                    List.of(text(random) + "]", random.nextGaussian() / 1e3, Map.of())));
            assertEquals(List.of("put", "a", json, ";"), Words.of("put a " + json + ";").texts());
            String cut = "put a " + json.substring(0, random.nextInt(json.length())) + text(random);
            assertEquals(cut, String.join("\n", Words.commands(cut)));
        }
    }

    @Test
    void asksForTheRestOfAJsonValueButNotOfARange() {
        LineParser parser = new LineParser();
        assertThrows(EOFError.class, () -> parser.parse("put a {", 0, ParseContext.ACCEPT_LINE));
        parser.parse("put a 1; get a {", 0, ParseContext.ACCEPT_LINE);
    }
}
