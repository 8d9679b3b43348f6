package kv.integration.shell;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kv.harness.CommandResult;
import kv.plugin.protocol.grpc.GrpcClientProvider;
import kv.shell.command.CommandTree;
import kv.shell.command.Kvsh;
import kv.shell.command.interactive.SharedFlags;
import kv.shell.session.Connection;
import kv.shell.session.UserInput;
import picocli.CommandLine;

/// The commands of kvsh in the test's process, because a process for each of hundreds of commands
/// would take minutes.
final class EmbeddedKvsh implements UserInput, AutoCloseable {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    /// In the background, commands leave the signals of the test's process alone.
    private final Connection connection =
            new Connection(new GrpcClientProvider()::connect).inBackground();
    private final Map<String, String> defaults = new HashMap<>();
    private final Kvsh.Streams streams;
    private CommandLine commands;
    private String input = "";
    private Iterator<String> lines;

    EmbeddedKvsh() {
        this(Kvsh.Source.COMMAND_LINE);
    }

    EmbeddedKvsh(Kvsh.Source source) {
        streams = new Kvsh.Streams(source, this,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    private CommandLine commands() {
        if (commands == null) {
            commands = CommandTree.over(connection, streams, defaults);
        }
        return commands;
    }

    /// Runs a command. Each character of the result's `out` is one byte.
    CommandResult run(List<String> arguments, Map<String, String> environment,
            String standardInput) {
        defaults.clear();
        // The machine may be busy.
        defaults.putAll(Map.of("command-timeout", "1m", "dial-timeout", "1m"));
        defaults.putAll(SharedFlags.fromEnvironment(environment));
        return run(commands(), arguments, standardInput);
    }

    /// Runs the only command of this instance, with the defaults of kvsh. It saves the time to
    /// build the other commands.
    CommandResult runOnly(List<String> arguments, String standardInput) {
        return run(CommandTree.forArguments(connection, streams, defaults,
                arguments.toArray(String[]::new)).orElseGet(this::commands),
                arguments, standardInput);
    }

    private CommandResult run(CommandLine tree, List<String> arguments, String standardInput) {
        input = standardInput;
        lines = input.lines().iterator();
        out.reset();
        err.reset();
        connection.logInAs(Optional.empty());
        int code = tree.execute(arguments.toArray(String[]::new));
        return new CommandResult(code, out.toString(StandardCharsets.ISO_8859_1),
                err.toString(StandardCharsets.UTF_8));
    }

    /// What the running command has printed so far. From any thread.
    String printed() {
        return out.toString(StandardCharsets.UTF_8) + err.toString(StandardCharsets.UTF_8);
    }

    /// Does what Ctrl-C does. From any thread.
    void cancel() {
        connection.cancel();
    }

    /// The names of all commands that have no subcommands, such as `lease grant`.
    Stream<String> names() {
        return leaves(commands()).map(leaf ->
                leaf.getCommandSpec().qualifiedName().replaceFirst("kvsh ", "")).distinct();
    }

    private static Stream<CommandLine> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty() ? Stream.of(command)
                : command.getSubcommands().values().stream().flatMap(EmbeddedKvsh::leaves);
    }

    @Override
    public Optional<String> line(String prompt) {
        // The reader of the lines has buffered all of the input.
        input = "";
        return lines.hasNext() ? Optional.of(lines.next()) : Optional.empty();
    }

    @Override
    public Optional<String> secret(String prompt) {
        out.writeBytes((prompt.isEmpty() ? "" : prompt + "\n").getBytes(StandardCharsets.UTF_8));
        return line(prompt);
    }

    @Override
    public Optional<ByteString> rest() {
        return Optional.of(ByteString.copyFromUtf8(input));
    }

    @Override
    public void close() {
        connection.close();
    }
}
