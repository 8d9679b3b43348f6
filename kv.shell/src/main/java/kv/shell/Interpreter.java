package kv.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kv.api.text.TextFileReader;
import kv.shell.flags.CommandGroups;
import kv.shell.line.Command;
import kv.shell.line.TypedBytes;
import kv.shell.session.ConfirmationPrompt;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.SignalShutdown;
import picocli.CommandLine;

/// Runs command lines. `;` separates commands, and `&` runs the command before it in the
/// background. From `|` or `>` on, the line belongs to the system's shell, which gets the results:
/// `get / --prefix | less`. `name=value` sets a variable for later commands.
final class Interpreter {

    private static final List<String> LEAVE = List.of("exit", "quit");
    /// Commands that decide which keys the later ones change.
    private static final List<String> MOVES = List.of("cd", "connect");
    /// Commands that need the user's input.
    private static final List<String> READERS = List.of("edit", "txn");
    private static final Pattern ASSIGNMENT =
            Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)=(.*)", Pattern.DOTALL);

    private final CommandLine commands;
    private final CommandInput input;
    private final Output output;
    private final Connection connection;
    private final Optional<Jobs> jobs;
    private final Map<String, String> variables;
    private boolean left;
    private boolean abandoned;

    /// @param session what the commands share
    /// @param input the input of the commands
    /// @param jobs runs commands in the background; empty if the input is not a terminal
    Interpreter(CommandLine commands, Session session, CommandInput input, Output output,
            Optional<Jobs> jobs) {
        this.commands = commands;
        this.input = input;
        this.output = output;
        this.connection = session.connection();
        this.variables = session.variables();
        this.jobs = jobs;
    }

    /// Whether a line or a signal has ended the shell.
    boolean left() {
        return left || SignalShutdown.isRequested();
    }

    /// Whether the commands that were written after the last one must not run: the user has pressed
    /// Ctrl-C, or they would have another effect than intended.
    boolean abandoned() {
        return abandoned || connection.interrupted();
    }

    /// Runs a line.
    ///
    /// @param failFast whether to end at the first error
    /// @return 0, or the exit code of the first command that failed
    int run(String line, boolean failFast) {
        abandoned = false;
        connection.interrupted(false);
        int code = 0;
        int start = 0;
        try {
            do {
                Command command = Command.at(line, start, variables, jobs.isPresent());
                int last = runGuarded(command);
                code = code == 0 ? last : code;
                start = command.end();
            } while (start < line.length() && !left() && !abandoned() && !(failFast && code != 0));
            return code;
        } catch (IllegalArgumentException e) {
            abandoned = true;
            int wrong = refuse(e.getMessage());
            return code == 0 ? wrong : code;
        }
    }

    private int refuse(String text) {
        output.err().println("Error: " + text);
        return ExitCode.BAD_ARGUMENTS.number();
    }

    /// Runs a command, and abandons the later ones if it fails and they depend on it.
    private int runGuarded(Command command) {
        long texts = input.texts();
        int code = run(command);
        // The operations of a transaction would run as commands, without their conditions.
        boolean unread = name(command).equals("txn") && command.input().isEmpty()
                && input.texts() == texts;
        abandoned |= code != 0 && (unread || MOVES.contains(name(command)));
        return code;
    }

    /// Returns the name of a command, which may follow flags; empty if it is unknown.
    private String name(Command command) {
        List<String> words = command.words();
        boolean afterFlags = !words.isEmpty() && words.getFirst().startsWith("-");
        return words.stream().limit(afterFlags ? words.size() : 1)
                .filter(commands.getCommandSpec().subcommands()::containsKey)
                .findFirst().orElse("");
    }

    private int run(Command command) {
        if (command.words().stream().anyMatch(TypedBytes::isDamaged)) {
            abandoned = true;
            return refuse(TextFileReader.INVALID_UTF8_MESSAGE);
        }
        command.losses().forEach(loss -> output.err().println("Warning: " + loss.message()));
        if (command.background()) {
            return startInBackground(command);
        }
        if (jobs.isPresent() && !isMeantForTheSystem(command)) {
            abandoned = true;
            output.err().println("Nothing was run. Put commands of kvsh on a line of their own.");
            return ExitCode.INTERRUPTED.number();
        }
        return command.program().isEmpty() ? runWithInput(command)
                : output.pipe(() -> runWithInput(command), command.program(),
                        variables, connection::cancel);
    }

    /// Asks before `get a > file; mv a b` renames a file instead of a key.
    private boolean isMeantForTheSystem(Command command) {
        return command.laterNames().stream()
                .filter(commands.getCommandSpec().subcommands()::containsKey).findFirst()
                .map(name -> input.answer("After | or >, the line belongs to the system's shell."
                        + " Run its " + name + ", and not that of kvsh? (yes/no) ")
                        .filter(ConfirmationPrompt::isYes).isPresent())
                .orElse(true);
    }

    private int startInBackground(Command command) {
        if (command.input().isPresent() || READERS.contains(name(command))) {
            return refuse("a command that reads input cannot run in the background");
        }
        jobs.orElseThrow().start(command.words());
        return 0;
    }

    private int runWithInput(Command command) {
        if (command.input().isEmpty()) {
            return execute(command.words());
        }
        try {
            return input.from(Path.of(command.input().get()), () -> execute(command.words()));
        } catch (IOException e) {
            output.err().println("Error: cannot read " + command.input().get()
                    + "; put quotes around < if it is text");
            return ExitCode.ERROR.number();
        }
    }

    private int execute(List<String> words) {
        if (words.isEmpty()) {
            return 0;
        }
        if (words.size() == 1 && LEAVE.contains(words.getFirst())) {
            left = true;
            return 0;
        }
        Matcher assignment = ASSIGNMENT.matcher(words.getFirst());
        if (words.size() == 1 && assignment.matches()) {
            variables.put(assignment.group(1), assignment.group(2));
            return 0;
        }
        if (words.equals(List.of("help"))) {
            output.out().print(CommandGroups.overview(commands));
            output.endCommand();
            return 0;
        }
        int code = commands.execute(arguments(words));
        output.endCommand();
        return code;
    }

    /// `help get` is the same as `get --help`.
    static String[] arguments(List<String> words) {
        return (words.indexOf("help") == 0
                ? Stream.concat(words.stream().skip(1), Stream.of("--help"))
                : words.stream()).toArray(String[]::new);
    }
}
