package kv.shell;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import kv.api.text.TerminalDetector;
import kv.api.text.TerminalEscaper;
import kv.api.text.TextFileReader;
import kv.shell.command.CommandTree;
import kv.shell.command.Kvsh;
import kv.shell.command.interactive.SharedFlags;
import kv.shell.flags.Arguments;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.MemoryShortage;
import kv.shell.session.Progress;
import kv.shell.session.SignalShutdown;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// The program. Runs the command on the command line. Without one, it starts the interactive shell,
/// or reads commands from standard input if that is not a terminal.
public final class Main {

    /// A system property to start the interactive shell without a terminal. The build sets it, so
    /// that the AOT cache has the classes of that shell.
    private static final String TERMINAL = "kvsh.terminal";

    private Main() {
    }

    /// Runs the program and exits with etcdctl's exit codes.
    public static void main(String[] arguments) {
        // Lets kv.transport change the settings of Java's TLS that apply to the whole process.
        System.setProperty("kvd.tls.process", "true");
        // Turns off the logs of libraries, so that users see only the output and the errors of
        // commands.
        LogManager.getLogManager().reset();
        Logger.getLogger("").setLevel(Level.OFF);
        ProxyWarnings.printTo(System.err);
        SignalShutdown.claimProcess(System::exit);
        int code =
                ProgramArguments.withExactBytes(List.of(arguments), ProgramArguments.PROC_CMDLINE)
                        .map(exact -> run(Interpreter.arguments(exact)))
                        .orElseGet(Main::refuseBytes);
        System.exit(SignalShutdown.exitCode(code));
    }

    private static int refuseBytes() {
        System.err.println("Error: an argument is not UTF-8, and Java cannot read its bytes here:"
                + " write it as $'a\\xff' in the shell of kvsh, or in a script");
        return ExitCode.BAD_ARGUMENTS.number();
    }

    private static int run(String[] arguments) {
        Map<String, String> defaults = SharedFlags.fromEnvironment(System.getenv());
        Clients clients = new Clients(String.join(" ", arguments) + defaults);
        boolean terminal = StandardInput.isTerminal();
        OutputStream results = new StandardOutput(
                new FileOutputStream(FileDescriptor.out), System.err, System::exit);
        Output output = new Output(
                TerminalDetector.isStdoutTerminal() ? new TerminalEscaper(results) : results,
                TerminalDetector.isStderrTerminal() ? new TerminalEscaper(System.err) : System.err,
                () -> { });
        BufferedReader input =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.ISO_8859_1));
        Kvsh.Streams streams = new Kvsh.Streams(Kvsh.Source.COMMAND_LINE,
                new StandardInput(input, output.out(), output.err()), output.out(), output.err(),
                terminal ? text -> System.err.print(Shell.inPlace(text)) : Progress.NONE, () -> 0);
        try (Connection connection = new Connection(clients::connect)) {
            Optional<CommandLine> named =
                    CommandTree.forArguments(connection, streams, defaults, arguments);
            CommandLine line =
                    named.orElseGet(() -> CommandTree.over(connection, streams, defaults));
            if (named.isPresent() || !namesNoCommand(line, arguments, defaults)) {
                return line.execute(Arguments.commandFirst(line, arguments));
            }
            Session session = new Session(connection, defaults);
            return run(session, line.<Kvsh>getCommand().script(), output);
        } catch (OutOfMemoryError e) {
            return MemoryShortage.report(e, output.err());
        } finally {
            output.flush();
        }
    }

    /// Runs the commands that the flags name, those of standard input, or an interactive shell.
    private static int run(Session session, Kvsh.ScriptOptions options, Output output) {
        session.variables().putAll(options.variables());
        try {
            Optional<BufferedReader> commands = options.open();
            if (commands.isEmpty()
                    && (StandardInput.isTerminal() || Boolean.getBoolean(TERMINAL))) {
                return Shell.run(session);
            }
            return new Script(commands.isPresent() ? commands.get() : TextFileReader.of(System.in),
                    commands.map(_ -> System.in), options.failFast()).run(session, output);
        } catch (IOException e) {
            return unreadable(e, output);
        } catch (UncheckedIOException e) {
            return unreadable(e.getCause(), output);
        }
    }

    private static int unreadable(IOException cause, Output output) {
        output.err().println("Error: cannot read the commands: " + CommandFailure.describe(cause));
        return ExitCode.ERROR.number();
    }

    /// Returns whether the command line is valid and contains no command. If so, adds its flags to
    /// `defaults`.
    private static boolean namesNoCommand(
            CommandLine line, String[] arguments, Map<String, String> defaults) {
        try {
            ParseResult parsed = line.parseArgs(arguments);
            if (parsed.hasSubcommand() || parsed.isUsageHelpRequested()) {
                return false;
            }
            SharedFlags.collect(parsed, defaults);
            return true;
        } catch (ParameterException e) {
            return false;
        }
    }
}
