package kv.shell;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import kv.shell.command.Kvsh;
import kv.shell.line.JsonWord;
import kv.shell.line.LineParser;
import kv.shell.line.Words;
import kv.shell.session.ExitCode;
import kv.shell.session.UserInput;

/// Runs the commands of an input that is not a terminal, such as `kvsh < file`. A failed command
/// ends the script. If the user wants to go on, it does so only if the next commands depend on it.
final class Script implements UserInput {

    private static final int READ_AHEAD_FROM_CHARS = 1_024;

    private final BufferedReader input;
    private final Optional<InputStream> data;
    private final boolean failFast;
    /// Lines that were read in search of the end of a JSON value, and are not part of it.
    private final Deque<String> ahead = new ArrayDeque<>();
    private int number;

    /// @param data the standard input, unless the commands come from it
    /// @param failFast whether to end at the first error
    Script(BufferedReader input, Optional<InputStream> data, boolean failFast) {
        this.data = data;
        this.input = input;
        this.failFast = failFast;
    }

    /// Runs all commands.
    ///
    /// @return 0, or the exit code of the first command that failed
    int run(Session session, Output output) {
        CommandInput asked = new CommandInput(this, session.variables());
        Kvsh.Streams streams = new Kvsh.Streams(
                Kvsh.Source.SCRIPT, asked, output.out(), output.err());
        return run(new Interpreter(session.commands(streams), session, asked, output,
                Optional.empty()), output);
    }

    private int run(Interpreter interpreter, Output output) {
        int code = 0;
        while (!interpreter.left()) {
            int first = number + 1;
            Optional<String> command = command();
            if (command.isEmpty()) {
                break;
            }

            long errors = output.errorWrites();
            int last = Words.of(command.get()).open() == 0
                    ? interpreter.run(command.get(), failFast) : unfinished(output);
            if (last != 0) {
                output.err().println((output.errorWrites() == errors ? "Exit code " + last + " "
                        : "") + "(line " + first + " of the input)");
                code = code == 0 ? last : code;
            }
            if (interpreter.abandoned()) {
                output.err().println("The rest of the input was not run.");
                return code == 0 ? ExitCode.INTERRUPTED.number() : code;
            }
            if (failFast && code != 0) {
                output.err().println("A script stops at its first error, unless kvsh is started"
                        + " with --keep-going.");
                break;
            }
        }
        return code;
    }

    private static int unfinished(Output output) {
        output.err().println("Error: the input ends inside a quote");
        return ExitCode.ERROR.number();
    }

    /// Reads a command, with several lines as long as a quote or a JSON value is open.
    Optional<String> command() {
        Optional<String> line = line();
        if (line.isEmpty()) {
            return line;
        }
        StringBuilder command = new StringBuilder(line.get());
        Words words = Words.of(line.get());
        boolean more = true;
        while (more && (words.open() != 0 || words.brackets() > 0)) {
            int scannedChars = command.length();
            more = readOn(command, words);
            readAhead(command, 2 * scannedChars);
            words = Words.of(command.toString());
        }
        LineParser.lines(command.substring(words.end())).stream().skip(1).toList().reversed()
                .forEach(unused -> {
                    ahead.push(unused);
                    number--;
                });
        return Optional.of(command.substring(0, words.end()));
    }

    /// Appends lines up to one that may close what is open; false at the end of the input.
    private boolean readOn(StringBuilder command, Words words) {
        int brackets = words.brackets();
        for (Optional<String> next = line(); next.isPresent(); next = line()) {
            String line = next.get();
            command.append('\n').append(line);
            brackets = brackets == 0 ? 0 : JsonWord.scan(line, 0, brackets).openBracketCount(line);
            if (words.brackets() > 0 ? brackets == 0
                    : words.open() == '\\' || line.indexOf(words.open()) >= 0) {
                return true;
            }
        }
        return false;
    }

    /// Adds the lines that can be read without waiting, up to a length. Otherwise a long command
    /// would be split again after each of its lines.
    private void readAhead(StringBuilder command, int chars) {
        try {
            while (chars > READ_AHEAD_FROM_CHARS && command.length() < chars
                    && (!ahead.isEmpty() || input.ready())) {
                Optional<String> next = line();
                if (next.isEmpty()) {
                    number--;
                    return;
                }
                command.append('\n').append(next.get());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<String> line(String prompt) {
        return line();
    }

    @Override
    public Optional<String> secret(String prompt) {
        return line();
    }

    @Override
    public Optional<InputStream> stream() {
        return data;
    }

    private Optional<String> line() {
        try {
            number++;
            return Optional.ofNullable(ahead.isEmpty() ? input.readLine() : ahead.pop());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
