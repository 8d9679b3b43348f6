package kv.shell;

import java.io.BufferedReader;
import java.io.StringReader;
import java.util.Map;
import java.util.Optional;
import kv.shell.command.txn.TxnDraft;
import kv.shell.command.txn.TxnText;
import kv.shell.line.Command;
import kv.shell.line.Words;
import kv.shell.session.Place;
import kv.testing.Stretch;
import org.junit.jupiter.api.Test;

/// Long lines, scripts and transactions.
class LineStretchTest {

    private static final int LIMIT = 1 << 17;

    private static void split(String line) {
        int start = 0;
        while (start < line.length()) {
            start = Command.at(line, start, Map.of("v", "1"), true).end();
        }
    }

    private static Script script(String text) {
        return new Script(new BufferedReader(new StringReader(text)), Optional.empty(), true);
    }

    @Test
    void words() {
        Stretch.upTo(LIMIT, LineStretchTest::split).check("get <<\"a\" >>", "<<a; >>", "<<a & >>",
                "put a $'<<\\x41>>'", "put a <<$v>>", "<<a>><<[>>", "a | <<b; >>");
    }

    @Test
    void json() {
        Stretch.upTo(LIMIT, LineStretchTest::split).check("put a <<[>><<]>>", "put a <<[ >>",
                "put a <<{\"a\": >>", "put a <<[ >><<]>>x", "get <<[ >><<] >>", "<<put a [; >>",
                "put a <<[ >><<\n>>x");
        Stretch.upTo(LIMIT, Words::commands).check("<<[\n>>", "<<put a [\n>>");
    }

    @Test
    void scripts() {
        Stretch.upTo(LIMIT, text -> script(text).command())
                .check("a=\"<<\\\"b\n>>\"\nc=1", "a=<<b\\\n>>c", "a=[\n<<1,\n>>1]");
    }

    @Test
    void transactions() {
        Stretch.upTo(LIMIT, TxnText::words).check("put a <<[ >>", "put <<\"a\\\"\" >>");
        Stretch.upTo(LIMIT, line -> TxnText.comparison(line, new Place(), text -> text))
                .check("value(\"<<\\x41>>\") = \"<<b>>\"");
        Stretch.upTo(LIMIT, text -> script(text)
                .write(new TxnDraft(line -> { }, line -> { })).orElseThrow())
                .check("\n<<get a\n>>\n\n");
    }

    @Test
    void foldersAndHistory() {
        Stretch.upTo(LIMIT, new Place()::folder).check("<<.././>>a");
        Stretch.upTo(LIMIT, FilteredHistory::mayHavePassword).check("<<user >>");
    }
}
