package kv.daemon.offline;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.daemon.backup.CommandErrors;
import kv.daemon.backup.Providers;
import kv.daemon.recover.RecoverCommand;
import kv.store.file.BrokenStore;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// The command line of the commands for a stopped member.
@Command(name = "kvd", synopsisSubcommandLabel = "COMMAND")
public final class OfflineProgram implements Runnable {

    /// The names of the commands.
    public static final Set<String> COMMANDS =
            Set.of("inspect", "verify", "migrate", "defrag", "hashkv", "recover");

    private final PrintStream err;
    private final CommandLine line;

    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT,
            description = "show this help")
    private boolean help;

    /// @param out receives results
    /// @param err receives progress and errors
    public OfflineProgram(Providers providers, PrintStream out, PrintStream err) {
        this.err = err;
        line = new CommandLine(this);
        line.addSubcommand(new InspectCommand(providers, out));
        line.addSubcommand(new VerifyCommand(providers, out, err));
        line.addSubcommand(new MigrateCommand(providers, err));
        line.addSubcommand(new DefragCommand(providers, out));
        line.addSubcommand(new HashKvCommand(providers, out, err));
        line.addSubcommand(new RecoverCommand(providers, out, err));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setOverwrittenOptionsAllowed(true);
        CommandErrors.explainOn(err, line);
    }

    /// Returns picocli's definitions of the commands, by name.
    public Map<String, CommandLine> commands() {
        return line.getSubcommands();
    }

    /// Runs a command.
    ///
    /// @param arguments the name of the command and its arguments
    /// @return the exit code
    public int run(List<String> arguments) {
        try {
            return line.execute(arguments.toArray(String[]::new));
        } catch (BrokenStore broken) {
            err.println("Error: " + broken.getMessage());
            return 1;
        }
    }

    @Override
    public void run() {
        line.usage(err);
    }
}
