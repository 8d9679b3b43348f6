package kv.daemon.backup;

import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// The command line of `kvd backup`.
@Command(name = "kvd backup", description = "Lists, checks, restores and prunes the continuous"
        + " backup that members write to their --backup-url.", synopsisSubcommandLabel = "COMMAND")
public final class BackupProgram implements Runnable {

    private final PrintStream out;
    private final CommandLine line;

    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT,
            description = "show this help")
    private boolean help;

    /// @param out receives results
    /// @param err receives progress and errors
    public BackupProgram(Providers providers, PrintStream out, PrintStream err) {
        this.out = out;
        line = new CommandLine(this);
        line.addSubcommand(new BackupList(providers, out, err));
        line.addSubcommand(new BackupVerify(providers, out, err));
        line.addSubcommand(new BackupRestore(providers, out, err));
        line.addSubcommand(new BackupPrune(providers, out, err));
        line.setOverwrittenOptionsAllowed(true);
        CommandErrors.explainOn(err, line);
    }

    /// Returns picocli's definition of `kvd backup` with its commands.
    public CommandLine commands() {
        return line;
    }

    /// Runs a command.
    ///
    /// @param arguments the arguments after `kvd backup`
    /// @return the exit code
    public int run(List<String> arguments) {
        return line.execute(arguments.toArray(String[]::new));
    }

    @Override
    public void run() {
        line.usage(out);
    }
}
