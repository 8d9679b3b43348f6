package kv.shell;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.Optional;
import kv.api.text.TerminalEscaper;
import kv.shell.command.CommandTree;
import kv.shell.command.Kvsh;
import kv.shell.complete.ServerNames;
import kv.shell.complete.ShellCompleter;
import kv.shell.session.CommandFailure;
import org.jline.reader.EndOfFileException;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.InfoCmp.Capability;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The interactive loop: reads a line, runs it and prints the result. Ctrl-C clears the line or
/// cancels the running command; Ctrl-D, `exit` and `quit` end the shell.
final class Shell implements AutoCloseable {

    private final Session session;
    private final Terminal terminal;
    private final Prompt prompt;
    private final Keyboard keyboard;
    private final Interpreter interpreter;
    private final ServerNames names;
    private final Jobs jobs;
    private final CommandLine commands;

    @Command(name = "clear", description = "Clears the screen.")
    private record Clear(Terminal terminal) implements Runnable {

        @Override
        public void run() {
            terminal.puts(Capability.clear_screen);
            terminal.flush();
        }
    }

    private Shell(Terminal terminal, Session session) {
        this.terminal = terminal;
        this.session = session;
        // JLine's own stream is not thread-safe, and the prompt and jobs use it from other threads.
        Pager pager = new Pager(new FileOutputStream(FileDescriptor.out), terminal::getSize,
                isDumb(terminal) ? Optional.empty() : Pager.program(System.getenv()),
                session.connection()::cancel);
        Output output = new Output(new TerminalEscaper(pager), new TerminalEscaper(pager.errors()),
                session.connection()::cancel, pager::end);
        prompt = new Prompt(session, Prompt.environment());
        keyboard = new Keyboard(terminal, prompt, output::flush,
                () -> session.connection().interrupted(true));
        CommandInput input = new CommandInput(keyboard, session.variables());
        commands = session.commands(new Kvsh.Streams(
                Kvsh.Source.TERMINAL, input, output.out(), output.err(), this::showStatus,
                () -> terminal.getSize().getColumns()));
        names = new ServerNames(session.connection());
        keyboard.assist(new ShellCompleter(commands, names, session.place()), commands);
        jobs = new Jobs(keyboard::printAbove, session);
        JobCommands.of(jobs).forEach(commands::addSubcommand);
        commands.addSubcommand(new Clear(terminal));
        interpreter = new Interpreter(commands, session, input, output, Optional.of(jobs));
        CommandTree.target(commands);
    }

    private void showStatus(String text) {
        if (!isDumb(terminal)) {
            terminal.writer().print(inPlace(text));
            terminal.writer().flush();
        }
    }

    /// Returns a text that replaces the current line of a terminal.
    static String inPlace(String text) {
        return "\r" + TerminalEscaper.of(text) + "\u001b[K";
    }

    /// Whether the terminal can only print text from top to bottom.
    static boolean isDumb(Terminal terminal) {
        return terminal.getType().startsWith(Terminal.TYPE_DUMB);
    }

    /// Runs until the user ends the shell.
    ///
    /// @return the exit code of the process
    static int run(Session session) {
        // To find out how the terminal draws combined characters, JLine would read its input and
        // lose what the user has typed meanwhile.
        try (Terminal terminal =
                TerminalBuilder.builder().name("kvsh").graphemeCluster(false).build();
                Shell shell = new Shell(terminal, session)) {
            return shell.start();
        } catch (IOException e) {
            System.err.println("Error: no terminal: " + e.getMessage());
            return 1;
        } catch (CommandFailure e) {
            System.err.println("Error: " + e.getMessage());
            return e.code().number();
        }
    }

    private int start() {
        names.connect();
        // The terminal shows again, after the prompt, what the user typed during the start.
        terminal.puts(Capability.carriage_return);
        terminal.puts(Capability.clr_eol);
        terminal.handle(Signal.INT, signal -> {
            session.connection().interrupted(true);
            session.connection().cancel();
        });
        return loop();
    }

    private int loop() {
        int last = 0;
        while (!interpreter.left()) {
            prompt.refresh(keyboard::redraw);
            try {
                int code = interpreter.run(keyboard.command(), false);
                endLine();
                last = interpreter.left() ? last : code;
            } catch (UserInterruptException e) {
                // The line is cleared.
            } catch (EndOfFileException e) {
                return last;
            }
        }
        return last;
    }

    private void endLine() {
        if (session.connection().interrupted()) {
            // Removes the ^C that the terminal has printed.
            showStatus("");
        }
        if (interpreter.abandoned() && keyboard.dropPasted()) {
            terminal.writer().println("The other pasted lines were not run.");
        }
        CommandTree.returnToDefaults(commands);
    }

    @Override
    public void close() {
        jobs.close();
        names.close();
        prompt.close();
    }
}
