package kv.shell;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import kv.shell.command.Kvsh;
import kv.shell.line.Words;
import kv.shell.session.ExitCode;
import kv.shell.session.UserInput;

/// Runs the commands of an input that is not a terminal, such as `kvsh < file`. A failed command
/// does not end the script, unless the user has asked for that or the next commands depend on it.
final class Script implements UserInput {

    private final BufferedReader input;
    private final boolean failFast;
    private int number;

    private Script(BufferedReader input, boolean failFast) {
        this.input = input;
        this.failFast = failFast;
    }

    /// Runs all commands.
    ///
    /// @param failFast whether to end at the first error
    /// @return 0, or the exit code of the first command that failed
    static int run(
            Session session, BufferedReader input, boolean failFast, Output output) {
        Script script = new Script(input, failFast);
        CommandInput asked = new CommandInput(script, session.variables());
        Kvsh.Streams streams = new Kvsh.Streams(
                Kvsh.Source.SCRIPT, asked, output.out(), output.err());
        return script.run(new Interpreter(session.commands(streams), session, asked, output,
                Optional.empty()), output);
    }

    private int run(Interpreter interpreter, Output output) {
        int code = 0;
        while (!interpreter.left() && !(failFast && code != 0)) {
            int first = number + 1;
            Optional<String> command = command();
            if (command.isEmpty()) {
                break;
            }

            int last = Words.of(command.get()).open() == 0
                    ? interpreter.run(command.get(), failFast) : unfinished(output);
            if (last != 0) {
                output.err().println("(line " + first + " of the input)");
                code = code == 0 ? last : code;
            }
            if (interpreter.abandoned()) {
                output.err().println("The rest of the input was not run.");
                return code == 0 ? ExitCode.INTERRUPTED.number() : code;
            }
        }
        return code;
    }

    private static int unfinished(Output output) {
        output.err().println("Error: the input ends inside a quote");
        return ExitCode.ERROR.number();
    }

    /// Reads a command, with several lines as long as a quote is open.
    private Optional<String> command() {
        Optional<String> line = line();
        if (line.isEmpty()) {
            return line;
        }
        StringBuilder command = new StringBuilder(line.get());
        char open = Words.of(line.get()).open();
        while (open != 0) {
            Optional<String> next = line();
            if (next.isEmpty()) {
                break;
            }
            command.append('\n').append(next.get());
            if (open == '\\' || next.get().indexOf(open) >= 0) {
                open = Words.of(command.toString()).open();
            }
        }
        return Optional.of(command.toString());
    }

    @Override
    public Optional<String> line(String prompt) {
        return line();
    }

    @Override
    public Optional<String> secret(String prompt) {
        return line();
    }

    private Optional<String> line() {
        try {
            number++;
            return Optional.ofNullable(input.readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
