package kv.daemon;

import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import kv.member.config.RefusedStart;
import kv.member.config.ServerConfig;
import kv.server.flags.Flags;
import kv.server.plugin.PluginCatalog;
import kv.server.plugin.PluginSelection;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// The command `kvd plugins`. It takes the server's flags, and reports which plugins the server
/// would use or leave out. Stateless.
final class PluginsCommand {

    static final String NAME = "plugins";

    private static final String DESCRIPTION = """
            Lists all plugins, their settings, and every file of the plugin directory.
            Run it with the flags, ETCD_* variables or --config-file of the server.
            The exit code is 1 if the plugins or their settings would end a start.""";

    private PluginsCommand() {
    }

    /// Describes the command for man pages and completions.
    static CommandLine model() {
        CommandSpec spec = CommandSpec.create().name(NAME);
        spec.usageMessage().description(DESCRIPTION.replace('\n', ' '));
        return new CommandLine(spec);
    }

    /// Runs the command.
    ///
    /// @param arguments the arguments after the command's name
    static ExitCode run(List<String> arguments, Map<String, String> environment, PrintStream out,
            PrintStream err) {
        if (arguments.equals(List.of("--help")) || arguments.equals(List.of("-h"))) {
            out.println("Usage: kvd plugins [flags]\n\n" + DESCRIPTION);
            return ExitCode.STOPPED;
        }
        try {
            // Accept every URL scheme: its transport may be a plugin that fails to load.
            return switch (Flags.read(arguments, environment, (_, _) -> true)) {
                case Flags.Request.Run run -> list(run.config(), out, err);
                case Flags.Request.Print text -> {
                    out.print(text.out());
                    err.print(text.err());
                    yield text.exitCode() == 0 ? ExitCode.STOPPED : ExitCode.BAD_COMMAND_LINE;
                }
            };
        } catch (RefusedStart refusal) {
            report(refusal, err);
        } catch (UncheckedIOException e) {
            err.println("Error: " + e.getMessage() + ": " + e.getCause());
        }
        return ExitCode.REFUSED;
    }

    private static ExitCode list(ServerConfig config, PrintStream out, PrintStream err) {
        PluginCatalog catalog = PluginCatalog.inspect(config.storage().plugins());
        out.print(new PluginSelection(catalog, config).text());
        List<RefusedStart> problems = catalog.problems();
        problems.forEach(problem -> report(problem, err));
        if (!problems.isEmpty()) {
            return ExitCode.REFUSED;
        }
        catalog.engine(config.storage().engine()); // refuses an unknown one
        return ExitCode.STOPPED;
    }

    static void report(RefusedStart refusal, PrintStream err) {
        err.println("Error: " + refusal.getMessage() + ": " + refusal.reason());
        refusal.nextStep().ifPresent(step -> err.println("Next: " + step));
    }
}
