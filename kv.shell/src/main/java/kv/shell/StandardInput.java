package kv.shell;

import com.google.protobuf.ByteString;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import kv.shell.line.TypedBytes;
import kv.shell.session.UserInput;

/// The input of the command on the command line. Passwords come from the terminal, if there is one.
///
/// @param lines standard input as ISO 8859-1, which keeps all bytes
/// @param out receives the prompts for passwords that are read from `lines`
/// @param err receives warnings
record StandardInput(BufferedReader lines, PrintStream out, PrintStream err) implements UserInput {

    @Override
    public Optional<String> line(String prompt) {
        try {
            return Optional.ofNullable(lines.readLine()).map(TypedBytes::ofLatin);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<String> answer(String question) {
        return isTerminal()
                ? Optional.ofNullable(System.console().readLine("%s", question)) : line(question);
    }

    @Override
    public Optional<String> secret(String prompt) {
        if (isTerminal()) {
            return Optional.ofNullable(System.console().readPassword("%s", prompt))
                    .map(String::new);
        }
        out.print(prompt);
        Optional<String> line = line(prompt);
        if (!prompt.isEmpty()) {
            out.println();
        }
        if (line.filter(text -> text.startsWith("\uFEFF") || text.contains("\0")).isPresent()) {
            err.println("Warning: the password has a byte order mark or is UTF-16, and all its"
                    + " bytes count. Save the file as UTF-8 without the mark.");
        }
        return line;
    }

    @Override
    public Optional<ByteString> rest() throws IOException {
        return Optional.of(ByteString.readFrom(System.in));
    }

    @Override
    public Optional<InputStream> stream() {
        return Optional.of(System.in);
    }

    /// Whether the program runs at a terminal.
    static boolean isTerminal() {
        return System.console() != null && System.console().isTerminal();
    }
}
