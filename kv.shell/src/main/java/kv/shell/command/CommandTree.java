package kv.shell.command;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.text.GoDuration;
import kv.client.manual.ManualCommands;
import kv.shell.command.access.AuthCommand;
import kv.shell.command.access.ElectCommand;
import kv.shell.command.access.LockCommand;
import kv.shell.command.access.RoleCommand;
import kv.shell.command.access.UserCommand;
import kv.shell.command.analysis.AnalysisCommands;
import kv.shell.command.bulk.CheckCommand;
import kv.shell.command.bulk.MakeMirrorCommand;
import kv.shell.command.history.LogCommand;
import kv.shell.command.history.RevertCommand;
import kv.shell.command.interactive.ConnectCommand;
import kv.shell.command.interactive.EditCommand;
import kv.shell.command.interactive.SharedFlags;
import kv.shell.command.tree.TreeCommands;
import kv.shell.flags.Arguments;
import kv.shell.flags.CommandGroups;
import kv.shell.flags.CommandGuess;
import kv.shell.flags.SharedHelp;
import kv.shell.flags.TextArguments;
import kv.shell.render.Advice;
import kv.shell.session.CommandFailure;
import kv.shell.session.CommandTimeout;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.MemoryShortage;
import kv.shell.session.Place;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/// Builds the tree of all commands. One tree can parse many command lines in succession.
public final class CommandTree {

    /// The first sections of the man page. The descriptions of the commands follow them.
    private static final String MANUAL = """
            kvsh has the commands and flags of etcdctl. Without a command, it starts an interactive
            shell, which completes commands, flags and keys.

            Usage:

              kvsh [OPTION...] [COMMAND [ARGUMENT...]]

            Environment:

              ETCDCTL_ENDPOINTS, ETCDCTL_USER, ETCDCTL_CACERT, ...
                Defaults of the options of all commands.
              KVSH_JVM_OPTS
                Options of Java.

            Files:

              ~/.kvsh_history
                The commands of interactive shells, without passwords.
            """;

    private static final String COMMANDS_PAGE = """
            This page lists the commands of `kvsh` with their options. It is generated from the \
            source of `kvsh --help`.
            The page [kvsh](kvsh.md) describes the interactive shell, scripts, exit codes and \
            output formats.
            """;

    private CommandTree() {
    }

    /// Creates all commands, sharing one connection, at the top of the keys.
    ///
    /// @param defaults default values of the shared flags, by their long names without dashes
    public static CommandLine over(
            Connection connection, Kvsh.Streams streams, Map<String, String> defaults) {
        return over(connection, streams, defaults, new Place());
    }

    /// Creates all commands of a shell.
    ///
    /// @param place the place to which keys are relative
    public static CommandLine over(Connection connection, Kvsh.Streams streams,
            Map<String, String> defaults, Place place) {
        Kvsh kvsh = new Kvsh(connection, streams, place);
        return tree(kvsh, defaults, Stream.concat(commands(kvsh, defaults), Stream.of(
                new ManualCommands.Completion(streams.out()),
                new ManualCommands.Manual(MANUAL, COMMANDS_PAGE, Map.of()))));
    }

    /// Creates only the commands that these arguments name: picocli takes longer to read the flags
    /// of all commands than one of them takes to run.
    ///
    /// @return empty if the arguments need the whole tree, as for its help or an unknown command
    public static Optional<CommandLine> forArguments(Connection connection, Kvsh.Streams streams,
            Map<String, String> defaults, String... arguments) {
        Kvsh kvsh = new Kvsh(connection, streams, new Place());
        List<String> words = List.of(arguments);
        List<Object> named =
                commands(kvsh, defaults).filter(command -> isNamed(command, words)).toList();
        if (named.isEmpty()) {
            return Optional.empty();
        }
        CommandLine line = tree(kvsh, defaults, named.stream());
        return line.getSubcommands().containsKey(Arguments.commandFirst(line, arguments)[0])
                ? Optional.of(line) : Optional.empty();
    }

    private static boolean isNamed(Object command, List<String> words) {
        Command names = command.getClass().getAnnotation(Command.class);
        return words.contains(names.name()) || Stream.of(names.aliases()).anyMatch(words::contains);
    }

    /// The commands that work without the others in their tree.
    private static Stream<Object> commands(Kvsh kvsh, Map<String, String> defaults) {
        List<Object> own = List.of(new PutCommand(kvsh), new GetCommand(kvsh), new DelCommand(kvsh),
                new TxnCommand(kvsh), new WatchCommand(kvsh), new CompactionCommand(kvsh),
                new LeaseCommand(kvsh), new MemberCommand(kvsh), new EndpointCommand(kvsh),
                new AuthCommand(kvsh), new UserCommand(kvsh), new RoleCommand(kvsh),
                new LockCommand(kvsh), new ElectCommand(kvsh),
                new MakeMirrorCommand(kvsh), new CheckCommand(kvsh), new DowngradeCommand(kvsh),
                new LogCommand(kvsh), new RevertCommand(kvsh), new ConnectCommand(kvsh, defaults),
                new EditCommand(kvsh), new LimitCommand(kvsh), new QuotaCommand(kvsh),
                new MaintenanceCommands.MoveLeader(kvsh),
                new MaintenanceCommands.Snapshot(kvsh), new ReclaimCommand(kvsh),
                new HealthCommands.Status(kvsh), new HealthCommands.Advise(kvsh),
                new MaintenanceCommands.Defrag(kvsh),
                new MaintenanceCommands.Alarm(kvsh), new MaintenanceCommands.Version(kvsh),
                new SharedHelp());
        return Stream.of(own, TreeCommands.all(kvsh), AnalysisCommands.all(kvsh))
                .flatMap(List::stream);
    }

    private static CommandLine tree(
            Kvsh kvsh, Map<String, String> defaults, Stream<Object> commands) {
        Kvsh.Streams streams = kvsh.streams();
        CommandLine line = new CommandLine(kvsh);
        commands.forEach(line::addSubcommand);
        Arguments.configure(line);
        SharedHelp.shorten(line);
        CommandGroups.install(line);
        line.setExecutionStrategy(parsed -> execute(parsed, kvsh));
        line.setUsageHelpAutoWidth(true);
        // On a terminal, control characters are printed as text: the help has no colors.
        line.setColorScheme(Help.defaultColorScheme(Ansi.OFF));
        line.setOut(new PrintWriter(streams.out(), true, StandardCharsets.UTF_8));
        line.registerConverter(Duration.class, CommandTree::duration);
        line.registerConverter(
                CommandTimeout.class, text -> new CommandTimeout(duration(text), true));
        line.setDefaultValueProvider(defaults(defaults));
        line.setParameterExceptionHandler((failure, arguments) -> refuse(failure, streams));
        line.setExecutionExceptionHandler((failure, at, parsed) -> explain(failure, kvsh));
        return line;
    }

    /// Sets the connection's endpoints from the default flags, so that keys can be completed before
    /// the first command.
    public static void target(CommandLine line) {
        line.parseArgs();
        Kvsh kvsh = line.getCommand();
        kvsh.connection();
    }

    /// Undoes the flags of the last command, such as `--endpoints`. The prompt and the completion
    /// must show the cluster that the next command will use.
    public static void returnToDefaults(CommandLine line) {
        line.parseArgs();
        line.<Kvsh>getCommand().applyFlags();
    }

    private static int execute(ParseResult parsed, Kvsh kvsh) {
        TextArguments.check(parsed);
        if (!kvsh.debug()) {
            return run(parsed, kvsh);
        }
        SharedFlags.describe(parsed.commandSpec()).forEach(kvsh.err()::println);
        long startNs = System.nanoTime();
        try {
            return run(parsed, kvsh);
        } finally {
            kvsh.err().println("took " + GoDuration.inOneUnit(System.nanoTime() - startNs));
        }
    }

    private static int run(ParseResult parsed, Kvsh kvsh) {
        try {
            return new CommandLine.RunLast().execute(parsed);
        } catch (OutOfMemoryError e) {
            return MemoryShortage.report(e, kvsh.err());
        }
    }

    private static IDefaultValueProvider defaults(Map<String, String> defaults) {
        return argument -> Optional.of(longName(argument)).filter(name -> !name.isEmpty())
                .map(defaults::get).map(Arguments::literal).orElse(null);
    }

    private static String longName(ArgSpec argument) {
        return argument instanceof OptionSpec option && option.scopeType() == ScopeType.INHERIT
                ? option.longestName().replaceFirst("^--", "")
                : "";
    }

    /// Reports an invalid command line in etcdctl's words, and refers to the help of the command.
    private static int refuse(ParameterException failure, Kvsh.Streams streams) {
        CommandSpec command = failure.getCommandLine().getCommandSpec();
        if (failure.getMessage().startsWith("Missing required subcommand")) {
            failure.getCommandLine().usage(streams.err());
            return ExitCode.ERROR.number();
        }
        streams.err().println("Error: " + (failure instanceof UnmatchedArgumentException unmatched
                ? unmatched(unmatched, command) : failure.getMessage()));
        streams.err().println("Run '" + (streams.source() == Kvsh.Source.TERMINAL
                ? command.qualifiedName().replaceFirst("^kvsh", "help")
                : command.qualifiedName() + " --help") + "' for usage.");
        return ExitCode.ERROR.number();
    }

    private static String unmatched(UnmatchedArgumentException failure, CommandSpec command) {
        String word = failure.getUnmatched().getFirst();
        List<String> similar = failure.isUnknownOption() ? failure.getSuggestions()
                : CommandGuess.of(word, command.subcommands().keySet());
        if (failure.isUnknownOption()) {
            return "unknown flag: " + word.replaceFirst("=.*", "")
                    + (similar.isEmpty() ? "" : "; did you mean " + similar.getFirst() + "?");
        }
        if (command.subcommands().isEmpty()) {
            return "unknown argument: " + word;
        }
        return "unknown command \"" + word + "\" for \"" + command.qualifiedName() + "\""
                + (similar.isEmpty() ? "" : "\n\nDid you mean this?\n\t"
                        + String.join("\n\t", similar) + "\n");
    }

    private static int explain(Exception failure, Kvsh kvsh) throws Exception {
        PrintStream err = kvsh.err();
        if (failure instanceof CommandFailure command) {
            err.println("Error: " + (kvsh.streams().source() == Kvsh.Source.TERMINAL
                    ? Advice.inPlainWords(command.getMessage()) : command.getMessage()));
            Advice.step(command.getMessage()).ifPresent(err::println);
            if (command.getCause() instanceof KvException cause) {
                Advice.printState(cause, kvsh.connection(), kvsh.streams().program(), err);
            }
            return command.code().number();
        }
        if (failure instanceof KvException refusal) {
            err.println("Error: " + refusal.getMessage());
            Advice.print(refusal, kvsh.connection(), kvsh.streams().program(), err);
            return ExitCode.ERROR.number();
        }
        if ((failure instanceof UncheckedIOException ? failure.getCause() : failure)
                instanceof IOException file) {
            err.println("Error: " + CommandFailure.describe(file));
            return ExitCode.ERROR.number();
        }
        if (failure instanceof InvalidPathException path) {
            err.println("Error: the name of a file must be text: " + path.getReason());
            return ExitCode.BAD_ARGUMENTS.number();
        }
        if (failure.getCause() instanceof OutOfMemoryError shortage) {
            return MemoryShortage.report(shortage, err);
        }
        throw failure;
    }

    private static Duration duration(String text) {
        long ns = GoDuration.parseNsWithDays(text.toLowerCase(Locale.ROOT)).orElse(-1);
        if (ns < 0) {
            throw new TypeConversionException("\"" + text + "\" is not a duration, such as 5s or"
                    + " 300ms");
        }
        return Duration.ofNanos(ns);
    }
}
