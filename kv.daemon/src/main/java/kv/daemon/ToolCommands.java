package kv.daemon;

import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;
import kv.api.spi.client.ClientProvider;
import kv.api.spi.program.ProgramProvider;
import kv.api.spi.storage.StorageProvider;
import kv.api.text.TerminalDetector;
import kv.api.text.TerminalEscaper;
import kv.daemon.backup.BackupProgram;
import kv.daemon.backup.Providers;
import kv.daemon.backup.SnapshotProgram;
import kv.daemon.init.InitCommand;
import kv.daemon.manual.ProgramModel;
import kv.daemon.offline.OfflineProgram;
import kv.daemon.program.CommandFirst;
import kv.daemon.program.ProgramProcess;
import kv.daemon.rehearsal.RehearseCommand;
import kv.member.config.LogConfig;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;
import kv.member.log.Logging;
import kv.server.plugin.Plugin;
import kv.server.plugin.PluginCatalog;
import picocli.CommandLine;

/// The commands of the program `kvd` that run no server.
final class ToolCommands {

    private static final LogConfig QUIET_LOG =
            new LogConfig(System.Logger.Level.WARNING, Optional.empty(), List.of("stderr"));

    private static final PrintStream OUT =
            terminalSafe(System.out, TerminalDetector.isStdoutTerminal());
    private static final PrintStream ERR =
            terminalSafe(System.err, TerminalDetector.isStderrTerminal());

    private ToolCommands() {
    }

    /// Wraps a terminal's stream so that control characters have no effect, because the tools print
    /// keys and names from untrusted files.
    private static PrintStream terminalSafe(PrintStream stream, boolean terminal) {
        return terminal ? new PrintStream(new TerminalEscaper(stream), true, StandardCharsets.UTF_8)
                : stream;
    }

    /// Runs the built-in command, or the plugin's program, that the first argument names.
    ///
    /// @return the exit code; empty if the arguments name no command or program
    static OptionalInt run(List<String> given) {
        List<String> arguments = commandFirst(given);
        if (arguments.isEmpty() || arguments.getFirst().startsWith("-")) {
            return OptionalInt.empty();
        }
        ToIntFunction<List<String>> command = builtIn(arguments);
        if (command == null) {
            return runPluginProgram(arguments);
        }
        Logging.install(QUIET_LOG, TerminalDetector.isStderrTerminal());
        return OptionalInt.of(command.applyAsInt(arguments.subList(1, arguments.size())));
    }

    /// The built-in command that the first argument names; null if there is none. It takes the
    /// other arguments, and returns the exit code.
    private static ToIntFunction<List<String>> builtIn(List<String> arguments) {
        String name = arguments.getFirst();
        return switch (name) {
            case "snapshot" -> rest -> new SnapshotProgram(new ToolPlugins(), OUT, ERR).run(rest);
            case "backup" -> rest -> new BackupProgram(new ToolPlugins(), OUT, ERR).run(rest);
            case "init" ->
                    rest -> InitCommand.create(OUT, ERR).execute(rest.toArray(String[]::new));
            case CheckCommand.NAME ->
                    rest -> CheckCommand.run(rest, System.getenv(), OUT, ERR).number();
            case CheckConfigCommand.NAME -> rest ->
                    CheckConfigCommand.run(rest, System.getenv(), System.in, OUT, ERR).number();
            case RehearseCommand.NAME -> ToolCommands::runRehearsal;
            case PluginsCommand.NAME ->
                    rest -> PluginsCommand.run(rest, System.getenv(), OUT, ERR).number();
            case String _ when OfflineProgram.COMMANDS.contains(name) ->
                    _ -> new OfflineProgram(new ToolPlugins(), OUT, ERR).run(arguments);
            case String _ when ProgramModel.COMMANDS.contains(name) -> _ -> runManual(arguments);
            default -> null;
        };
    }

    /// Moves the command to the front if `--write-out` precedes it, as etcdutl allows. Any other
    /// leading flag belongs to the server.
    static List<String> commandFirst(List<String> arguments) {
        return !arguments.isEmpty() && arguments.getFirst().matches("(-w|--write-out)(=.*)?")
                ? CommandFirst.of(arguments, List.of("snapshot", "hashkv")) : arguments;
    }

    /// Runs `kvd rehearse`. It logs nothing, because log records may name keys and users.
    private static int runRehearsal(List<String> arguments) {
        Logging.level(System.Logger.Level.OFF);
        return RehearseCommand.create(new ToolPlugins(), OUT, ERR)
                .execute(arguments.toArray(String[]::new));
    }

    /// Runs `kvd completion` or `kvd manual`, which print or write the documentation of the
    /// program.
    private static int runManual(List<String> arguments) {
        Map<String, CommandLine> commands = new LinkedHashMap<>();
        var plugins = new ToolPlugins();
        commands.put("init", InitCommand.create(OUT, ERR));
        commands.put("snapshot",
                new SnapshotProgram(plugins, OUT, ERR).commands());
        commands.put("backup", new BackupProgram(plugins, OUT, ERR).commands());
        commands.put(CheckCommand.NAME, CheckCommand.model());
        commands.put(CheckConfigCommand.NAME, CheckConfigCommand.model());
        commands.put(RehearseCommand.NAME, RehearseCommand.create(plugins, OUT, ERR));
        commands.put(PluginsCommand.NAME, PluginsCommand.model());
        commands.putAll(new OfflineProgram(plugins, OUT, ERR).commands());
        List<ProgramProvider> programs = PluginCatalog.inspect(PluginConfig.STANDARD).programs()
                .stream().map(Plugin::uninitializedProvider).toList();
        return ProgramModel.of(commands, programs, OUT)
                .execute(arguments.toArray(String[]::new));
    }

    /// Runs the program of a plugin, such as `kvd gateway start`.
    ///
    /// @return the exit code; empty if the arguments do not begin with the name of a program
    private static OptionalInt runPluginProgram(List<String> arguments) {
        if (arguments.getFirst().equals("version")) {
            return OptionalInt.empty(); // works whatever is wrong with the plugins
        }
        try {
            var plugins = PluginCatalog.open(PluginConfig.ofVariables(System.getenv()));
            return plugins.programs().stream()
                    .filter(program -> program.name().equals(arguments.getFirst()))
                    .mapToInt(program -> new ProgramProcess(program.provider(),
                            plugins.forPrograms(), System.getenv(), OUT, ERR)
                            .run(arguments.subList(1, arguments.size())))
                    .findFirst();
        } catch (RefusedStart refusal) {
            PluginsCommand.report(refusal, ERR);
        } catch (UncheckedIOException e) {
            ERR.println("Error: " + e.getMessage());
        }
        return OptionalInt.of(ExitCode.REFUSED.number());
    }

    /// Loads the plugins when a command needs them.
    private static final class ToolPlugins implements Providers {

        @Override
        public StorageProvider storage(String engine, PluginConfig plugins) {
            return PluginCatalog.open(plugins).engine(engine).provider();
        }

        @Override
        public boolean hasScheme(String scheme, PluginConfig plugins) {
            return PluginCatalog.open(plugins).hasScheme(scheme);
        }

        @Override
        public ClientProvider client() {
            return PluginCatalog.inspect(PluginConfig.ofVariables(System.getenv())).client();
        }
    }
}
