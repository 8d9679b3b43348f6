package kv.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.text.TerminalEscaper;
import kv.shell.line.TypedBytes;
import org.jline.reader.LineReaderBuilder;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        new PrintStream(new TerminalEscaper(screen), true, StandardCharsets.UTF_8)
                .print("\u001b[31m\tü\u00a0\r\u0000\u009b1m\u007f\n");
        assertEquals("\\x1b[31m\tü\u00a0\\x0d\\x00\\xc2\\x9b1m\\x7f\n",
                screen.toString(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"Broken pipe,141,''",
        "No space left on device,1,Error: the output is incomplete: No space left on device"})
    void onlyAClosedPipeEndsTheProgramInSilence(String error, int code, String text) {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        AtomicInteger exit = new AtomicInteger();
        new StandardOutput(new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException(error);
            }
        }, new PrintStream(screen, true, StandardCharsets.UTF_8), exit::set).write('x');
        assertEquals(code, exit.get());
        assertEquals(text, screen.toString(StandardCharsets.UTF_8).strip());
    }

    @Test
    void errorsOutliveThePager() throws IOException {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        Pager pager = new Pager(screen, () -> Size.of(80, 2), Optional.of("true"), () -> { });
        pager.write("1\n2\n3\n".getBytes(StandardCharsets.UTF_8));
        pager.errors().write('!');
        pager.end();
        assertEquals("!", screen.toString(StandardCharsets.UTF_8));
    }

    @Test
    void argumentsKeepTheirBytesOrAreRefused(@TempDir Path directory) throws IOException {
        Path line = Files.writeString(directory.resolve("cmdline"), "java\0put\0kÿ\0\0",
                StandardCharsets.ISO_8859_1);
        List<String> decoded = List.of("put", "k\ufffd", "");
        assertEquals(Optional.of(List.of("put", "k\udcff", "")),
                ProgramArguments.withExactBytes(decoded, line));
        assertEquals(Optional.empty(),
                ProgramArguments.withExactBytes(List.of("other\ufffd"), line));
        assertEquals(Optional.empty(),
                ProgramArguments.withExactBytes(decoded, directory.resolve("none")));
    }

    @Test
    void aTerminalGetsOnlyUtf8() throws IOException {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        try (var terminal = new TerminalEscaper(screen)) {
            for (byte b : TypedBytes.of("é😀\uFFFD\udc9b\udce2\udc82é\udcff\n").toByteArray()) {
                terminal.write(b);
            }
        }
        assertEquals("é😀\uFFFD\\x9b\\xe2\\x82é\\xff\n",
                screen.toString(StandardCharsets.UTF_8));
    }
}
