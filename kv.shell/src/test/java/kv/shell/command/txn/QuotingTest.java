package kv.shell.command.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import kv.api.pb.etcdserverpb.Compare;
import kv.shell.line.Command;
import kv.shell.line.LineParser;
import kv.shell.line.TypedBytes;
import kv.shell.line.Words;
import kv.shell.render.GoText;
import kv.shell.session.Place;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.Parser.ParseContext;
import org.junit.jupiter.api.Test;

/// What kvsh quotes, it reads back as the same bytes.
class QuotingTest {

    private static final byte[] SYNTAX =
            " \t\r\n'\"\\;|<>#&$2a{}()=\u00e9\u2028".getBytes(StandardCharsets.UTF_8);
    private static final int ROUNDS = 5_000;

    private final Random random = new Random(27);

    private ByteString bytes() {
        byte[] bytes = new byte[1 + random.nextInt(6)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = random.nextInt(3) == 0 ? (byte) random.nextInt()
                    : SYNTAX[random.nextInt(SYNTAX.length)];
        }
        return ByteString.copyFrom(bytes);
    }

    @Test
    void aCompletedWordIsOneArgument() {
        for (int i = 0; i < ROUNDS; i++) {
            ByteString key = bytes();
            String typed = "get " + List.of("", "'", "\"").get(i % 3);
            var parsed = (CompletingParsedLine) new LineParser()
                    .parse(typed, typed.length(), ParseContext.COMPLETE);
            String line = "get " + parsed.escape(TypedBytes.text(key), true) + " next";
            assertEquals(List.of(line), Words.commands(line));
            List<String> words = Command.at(line, 0, Map.of("a", "1"), true).words();
            assertEquals(List.of("get", TypedBytes.text(key), "next"), words, line);
            assertEquals(key, TypedBytes.of(words.get(1)), line);
        }
    }

    @Test
    void quotedBytesAreOneWordOfATransaction() {
        for (int i = 0; i < ROUNDS; i++) {
            ByteString key = bytes();
            ByteString value = bytes();
            String put = "put " + GoText.quoted(key) + " " + GoText.quoted(value);
            assertEquals(List.of(key, value),
                    TxnText.words(put).stream().skip(1).map(TypedBytes::of).toList(), put);
            String text = "value(" + GoText.quoted(key) + ") = " + GoText.quoted(value);
            Compare compare = TxnText.comparison(text, new Place(), UnaryOperator.identity());
            assertEquals(List.of(key, value), List.of(compare.getKey(), compare.getValue()), text);
        }
    }
}
