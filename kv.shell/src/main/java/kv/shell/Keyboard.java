package kv.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import kv.client.file.PrivateFile;
import kv.shell.complete.TypingAid;
import kv.shell.line.LineParser;
import kv.shell.line.Words;
import kv.shell.session.Draft;
import kv.shell.session.UserInput;
import org.jline.reader.Completer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.MaskingCallback;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Terminal;
import picocli.CommandLine;

/// Reads what the user types or pastes at a terminal: commands, and the input that commands ask
/// for. Used by the shell's thread; [#printAbove(String)], [#redraw()] and [#dropPasted()] may be
/// called by any.
final class Keyboard implements UserInput {

    private static final String HISTORY = ".kvsh_history";
    private static final int HISTORY_LINES = 10_000;
    /// The prompt of the second and later lines of a command.
    private static final String CONTINUED = "> ";
    private static final String SHOW_PROMPT = "kvsh-show-prompt";

    private final Terminal terminal;
    private final Runnable beforeReading;
    private final Runnable onInterrupt;
    private final Prompt prompt;
    private final LineReaderImpl reader;
    private final LineParser parser = new LineParser();

    /// Pasted lines that have not run yet.
    private final Queue<String> pasted = new ConcurrentLinkedQueue<>();
    /// Whether the user types a command, and not something that a command asks for.
    private volatile boolean command;
    private String lastCommand = "";

    /// @param beforeReading runs before each prompt
    /// @param onInterrupt runs after Ctrl-C at a question, where the terminal sends no signal
    Keyboard(Terminal terminal, Prompt prompt, Runnable beforeReading, Runnable onInterrupt) {
        this.terminal = terminal;
        this.prompt = prompt;
        this.beforeReading = beforeReading;
        this.onInterrupt = onInterrupt;
        reader = (LineReaderImpl) LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("kvsh")
                .parser(parser)
                .history(new FilteredHistory())
                .variable(LineReader.HISTORY_FILE, history())
                .variable(LineReader.HISTORY_SIZE, HISTORY_LINES)
                .variable(LineReader.SECONDARY_PROMPT_PATTERN, CONTINUED)
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .build();
        reader.getWidgets().put(LineReader.CALLBACK_INIT, this::showPrompt);
        reader.getWidgets().put(SHOW_PROMPT, () -> showPrompt() && reader.redisplay());
    }

    /// Sets what helps the user to type commands.
    ///
    /// @param completer completes words with Tab
    void assist(Completer completer, CommandLine commands) {
        reader.setCompleter(completer);
        if (!Shell.isDumb(terminal) && hasColors()) {
            TypingAid aid = new TypingAid(commands, () -> command);
            reader.setHighlighter(aid);
            aid.install(reader);
        }
    }

    /// Users and programs turn colors off with the variable `NO_COLOR`.
    private static boolean hasColors() {
        String off = System.getenv("NO_COLOR");
        return off == null || off.isEmpty();
    }

    /// The file with the history; null if the user has no home directory, for example in a
    /// container.
    private static Path history() {
        String home = System.getenv("HOME");
        if (home == null || home.isEmpty()) {
            return null;
        }
        Path file = Path.of(home, HISTORY);
        try {
            // It contains values.
            PrivateFile.createEmpty(file);
        } catch (IOException e) {
            // It exists already, or the history lasts only until the shell ends.
        }
        return file;
    }

    /// Returns the next pasted command, or reads one from the user.
    ///
    /// @throws UserInterruptException if the user presses Ctrl-C
    /// @throws EndOfFileException if the user presses Ctrl-D
    String command() {
        command = true;
        try {
            lastCommand = next(prompt.text(terminal.getSize().getColumns()));
            return lastCommand;
        } finally {
            command = false;
        }
    }

    /// Forgets the pasted lines that have not run yet.
    ///
    /// @return whether there were any
    boolean dropPasted() {
        boolean any = !pasted.isEmpty();
        pasted.clear();
        return any;
    }

    /// Prints a line above the one that the user types.
    void printAbove(String line) {
        reader.printAbove(line);
    }

    /// Shows the current state in the prompt, if the user is typing a command.
    void redraw() {
        if (Shell.isDumb(terminal)) {
            return;
        }
        try {
            reader.callWidget(SHOW_PROMPT);
        } catch (IllegalStateException e) {
            // A command is running. The next prompt will show the state.
        }
    }

    /// Runs under the lock of the reader, so the prompt cannot get into another line.
    private boolean showPrompt() {
        if (command) {
            reader.setPrompt(literal(prompt.text(terminal.getSize().getColumns())));
        }
        return true;
    }

    /// Returns the next pasted line, or reads one from the user. A pasted line is printed again
    /// before it runs, so that its output appears below it.
    private String next(String shown) {
        beforeReading.run();
        String next = pasted.poll();
        if (next != null) {
            terminal.writer().println(shown + next);
            terminal.writer().flush();
            return next;
        }
        List<String> lines = Words.commands(reader.readLine(literal(shown)));
        pasted.addAll(lines.subList(1, lines.size()));
        return lines.getFirst();
    }

    /// Escapes a prompt for JLine, which replaces sequences such as `%N`. Prompts may contain keys.
    static String literal(String prompt) {
        return prompt.replace("%", "%%");
    }

    @Override
    public Optional<String> line(String shown) {
        return verbatim(() -> next(shown));
    }

    @Override
    public Optional<String> answer(String question) {
        return verbatim(() -> {
            beforeReading.run();
            reader.setVariable(LineReader.DISABLE_HISTORY, true);
            try {
                return reader.readLine(literal(question));
            } finally {
                reader.setVariable(LineReader.DISABLE_HISTORY, false);
            }
        });
    }

    /// Lets the user write the text in an editor of several lines. It opens again as long as there
    /// are mistakes. Pasted lines are read one by one.
    @Override
    public Optional<List<String>> write(Draft draft) {
        if (!pasted.isEmpty() || Shell.isDumb(terminal)) {
            return UserInput.super.write(draft);
        }
        parser.write(Optional.of(draft));
        reader.setVariable(LineReader.SECONDARY_PROMPT_PATTERN, "%M");
        reader.setVariable(LineReader.DISABLE_HISTORY, true);
        Optional<List<String>> lines;
        try {
            lines = verbatim(() -> written(draft));
        } finally {
            parser.write(Optional.empty());
            reader.setVariable(LineReader.SECONDARY_PROMPT_PATTERN, CONTINUED);
            reader.setVariable(LineReader.DISABLE_HISTORY, false);
        }
        // Together with the command, so that it can run again.
        lines.ifPresent(text -> reader.getHistory().add(
                lastCommand + "\n" + String.join("\n", text)));
        return lines;
    }

    private List<String> written(Draft draft) {
        String text = "";
        while (true) {
            beforeReading.run();
            text = reader.readLine(
                    literal(draft.prompt(List.of())), null, (MaskingCallback) null, text);
            List<String> lines = LineParser.lines(text);
            Optional<String> mistake = draft.mistake(lines);
            if (mistake.isEmpty()) {
                return lines;
            }
            terminal.writer().println("Error: " + mistake.get());
        }
    }

    /// Reads a line without showing it. JLine does not store such lines in the history.
    @Override
    public Optional<String> secret(String shown) {
        return verbatim(() -> {
            beforeReading.run();
            return reader.readLine(literal(shown), (char) 0);
        });
    }

    /// Reads a line that is not a command, so an open quote does not continue it.
    private <T> Optional<T> verbatim(Supplier<T> line) {
        parser.verbatim(true);
        try {
            return Optional.of(line.get());
        } catch (UserInterruptException e) {
            onInterrupt.run();
            return Optional.empty();
        } catch (EndOfFileException e) {
            return Optional.empty();
        } finally {
            parser.verbatim(false);
        }
    }
}
