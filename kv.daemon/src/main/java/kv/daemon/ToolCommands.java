package kv.daemon;

import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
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
        String name = arguments.getFirst();
        if (name.equals("snapshot")) {
            return OptionalInt.of(runSnapshot(arguments.subList(1, arguments.size())));
        }
        if (name.equals("backup")) {
            return OptionalInt.of(runBackup(arguments.subList(1, arguments.size())));
        }
        if (name.equals("init")) {
            return OptionalInt.of(runInit(arguments.subList(1, arguments.size())));
        }
        if (name.equals(CheckCommand.NAME)) {
            return OptionalInt.of(runCheck(arguments.subList(1, arguments.size())));
        }
        if (name.equals(CheckConfigCommand.NAME)) {
            return OptionalInt.of(runCheckConfig(arguments.subList(1, arguments.size())));
        }
        if (name.equals(RehearseCommand.NAME)) {
            return OptionalInt.of(runRehearsal(arguments.subList(1, arguments.size())));
        }
        if (name.equals(PluginsCommand.NAME)) {
            return OptionalInt.of(runPlugins(arguments.subList(1, arguments.size())));
        }
        if (OfflineProgram.COMMANDS.contains(name)) {
            return OptionalInt.of(runOffline(arguments));
        }
        if (ProgramModel.COMMANDS.contains(name)) {
            return OptionalInt.of(runManual(arguments));
        }
        return runPluginProgram(arguments);
    }

    /// Moves the command to the front if `--write-out` precedes it, as etcdutl allows. Any other
    /// leading flag belongs to the server.
    static List<String> commandFirst(List<String> arguments) {
        return !arguments.isEmpty() && arguments.getFirst().matches("(-w|--write-out)(=.*)?")
                ? CommandFirst.of(arguments, List.of("snapshot", "hashkv")) : arguments;
    }

    /// Runs a command of `kvd snapshot`. Only warnings and errors are logged.
    private static int runSnapshot(List<String> arguments) {
        Logging.install(QUIET_LOG, TerminalDetector.isStderrTerminal());
        return new SnapshotProgram(new ToolPlugins(), OUT, ERR).run(arguments);
    }

    private static int runBackup(List<String> arguments) {
        Logging.install(QUIET_LOG, TerminalDetector.isStderrTerminal());
        return new BackupProgram(new ToolPlugins(), OUT, ERR).run(arguments);
    }

    private static int runInit(List<String> arguments) {
        Logging.install(QUIET_LOG, TerminalDetector.isStderrTerminal());
        return InitCommand.create(OUT, ERR).execute(arguments.toArray(String[]::new));
    }

    /// Runs `kvd check`. It logs the warnings that a start would log.
    private static int runCheck(List<String> arguments) {
        Logging.install(QUIET_LOG, TerminalDetector.isStderrTerminal());
        return CheckCommand.run(arguments, System.getenv(), OUT, ERR).number();
    }

    private static int runCheckConfig(List<String> arguments) {
        Logging.install(QUIET_LOG, TerminalDetector.isStderrTerminal());
        return CheckConfigCommand.run(arguments, System.getenv(), System.in, OUT, ERR).number();
    }

    /// Runs `kvd rehearse`. It logs nothing, because log records may name keys and users.
    private static int runRehearsal(List<String> arguments) {
        Logging.install(QUIET_LOG, TerminalDetector.isStderrTerminal());
        Logging.level(System.Logger.Level.OFF);
        return RehearseCommand.create(new ToolPlugins(), OUT, ERR)
                .execute(arguments.toArray(String[]::new));
    }

    private static int runPlugins(List<String> arguments) {
        Logging.install(QUIET_LOG, TerminalDetector.isStderrTerminal());
        return PluginsCommand.run(arguments, System.getenv(), OUT, ERR).number();
    }

    /// Runs a command for the data directory of a stopped member.
    private static int runOffline(List<String> arguments) {
        Logging.install(QUIET_LOG, TerminalDetector.isStderrTerminal());
        return new OfflineProgram(new ToolPlugins(), OUT, ERR).run(arguments);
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
