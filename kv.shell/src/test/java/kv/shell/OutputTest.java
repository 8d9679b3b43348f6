package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.text.TerminalText;
import org.jline.reader.LineReaderBuilder;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;

class OutputTest {

    @Test
    void errorsAppearAfterTheResultsBeforeThem() {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        Output output = new Output(screen, screen, () -> { });
        output.out().println("one");
        output.err().println("two");
        output.out().println("three");
        output.flush();
        assertEquals("one\ntwo\nthree\n", screen.toString(StandardCharsets.UTF_8));
    }

    @Test
    void tellsOnceThatNobodyReads() {
        AtomicInteger calls = new AtomicInteger();
        Output output = new Output(new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("Broken pipe");
            }
        }, OutputStream.nullOutputStream(), calls::incrementAndGet);
        output.out().println("one");
        output.flush();
        output.out().println("two");
        output.flush();
        assertEquals(1, calls.get());
    }

    @Test
    void aProgramThatReadsNothingEndsOnlyItsCommand() {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        AtomicInteger closed = new AtomicInteger();
        AtomicInteger ended = new AtomicInteger();
        Output output = new Output(screen, screen, closed::incrementAndGet);
        int code = output.pipe(() -> {
            output.out().println("x".repeat(1_000_000));
            return 0;
        }, "| true", Map.of(), ended::incrementAndGet);
        output.out().println("next");
        output.flush();
        assertEquals("next\n", screen.toString(StandardCharsets.UTF_8));
        assertEquals(List.of(0, 0, 1), List.of(code, closed.get(), ended.get()));
    }

    @Test
    void promptsAreShownAsText() throws IOException {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        try (Terminal terminal = new DumbTerminal(
                new ByteArrayInputStream("yes\n".getBytes(StandardCharsets.UTF_8)), screen)) {
            LineReaderBuilder.builder().terminal(terminal).build()
                    .readLine(Keyboard.literal("Delete \"a%2Fb%Nc\"? "));
        }
        assertTrue(screen.toString(StandardCharsets.UTF_8).contains("Delete \"a%2Fb%Nc\"? "),
                screen.toString(StandardCharsets.UTF_8));
    }

    @Test
    void controlCharactersAreVisibleOnATerminal() {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        new PrintStream(new TerminalText(screen), true, StandardCharsets.UTF_8)
                .print("\u001b[31m\tü\u00a0\r\u0000\u009b1m\u007f\n");
        assertEquals("\\x1b[31m\tü\u00a0\\x0d\\x00\\xc2\\x9b1m\\x7f\n",
                screen.toString(StandardCharsets.UTF_8));
    }
}
