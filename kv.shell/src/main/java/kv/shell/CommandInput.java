package kv.shell;

import com.google.protobuf.ByteString;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import kv.api.text.TextFileReader;
import kv.shell.line.Variables;
import kv.shell.session.CommandFailure;
import kv.shell.session.Draft;
import kv.shell.session.ExitCode;
import kv.shell.session.UserInput;

/// The input of the commands of a shell or a script. It can be replaced by a file for one command,
/// as in `put KEY < FILE`.
final class CommandInput implements UserInput {

    private final UserInput usual;
    private final Variables variables;
    private UserInput current;
    private long texts;

    /// @param usual the input of commands without a file
    CommandInput(UserInput usual, Map<String, String> variables) {
        this.variables = new Variables(variables);
        this.usual = usual;
        this.current = usual;
    }

    /// Runs a command with a file as its input.
    ///
    /// @return the command's exit code
    /// @throws IOException if the file cannot be opened
    int from(Path file, IntSupplier command) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            current = new FileInput(bytes);
            return command.getAsInt();
        } finally {
            current = usual;
        }
    }

    @Override
    public Optional<String> line(String prompt) {
        return current.line(prompt);
    }

    @Override
    public Optional<String> answer(String question) {
        return usual.answer(question); // a file has data, not answers
    }

    @Override
    public Optional<List<String>> write(Draft draft) {
        texts++;
        Optional<List<String>> lines = current.write(draft);
        if (lines.stream().flatMap(List::stream).anyMatch(TextFileReader::hasInvalidBytes)) {
            throw new CommandFailure(ExitCode.INVALID_INPUT, TextFileReader.INVALID_UTF8_MESSAGE);
        }
        return lines;
    }

    /// How many texts of several lines commands have read.
    long texts() {
        return texts;
    }

    @Override
    public String expand(String word) {
        return variables.expand(word);
    }

    @Override
    public Optional<String> secret(String prompt) {
        return current.secret(prompt);
    }

    @Override
    public Optional<ByteString> rest() throws IOException {
        return current.rest();
    }

    @Override
    public Optional<InputStream> stream() throws IOException {
        return current.stream();
    }

    /// A file. A command reads either its lines or its bytes.
    private static final class FileInput implements UserInput {

        private final InputStream bytes;
        private BufferedReader lines;

        FileInput(InputStream bytes) {
            this.bytes = bytes;
        }

        @Override
        public Optional<String> line(String prompt) {
            try {
                if (lines == null) {
                    lines = TextFileReader.of(bytes);
                }
                return Optional.ofNullable(lines.readLine());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Optional<String> secret(String prompt) {
            return line(prompt);
        }

        @Override
        public Optional<ByteString> rest() throws IOException {
            return Optional.of(ByteString.readFrom(bytes));
        }
    }
}
