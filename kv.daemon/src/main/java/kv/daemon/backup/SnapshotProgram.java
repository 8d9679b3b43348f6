package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import kv.client.run.RunScript;
import kv.daemon.backup.restore.InvalidRowPolicy;
import kv.daemon.program.CommandFirst;
import kv.store.bolt.BoltFile;
import kv.store.bolt.BoltRows;
import kv.store.bolt.RowSurvey;
import kv.store.bolt.SnapshotStatus;
import kv.store.bolt.SnapshotTrailer;
import kv.store.file.BrokenStore;
import kv.store.file.DiskFiles;
import kv.store.file.EtcdGuard;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/// The command line of `kvd snapshot`, with the flags, texts and exit codes of etcdutl and etcdctl.
@Command(name = "kvd snapshot", description = "Saves and restores snapshots, which are etcd's"
        + " database files.", synopsisSubcommandLabel = "COMMAND")
public final class SnapshotProgram implements Runnable {

    private final PrintStream out;
    private final CommandLine line;

    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT,
            description = "show this help")
    private boolean help;

    /// @param out receives results
    /// @param err receives progress and errors
    public SnapshotProgram(Providers providers, PrintStream out, PrintStream err) {
        this.out = out;
        line = new CommandLine(this);
        line.addSubcommand(new SaveCommand(providers, out, err));
        line.addSubcommand(new Status(out));
        line.addSubcommand(new RestoreCommand(providers, err));
        Map<String, String> defaults = RunScript.ofProcess().flagDefaults();
        line.setDefaultValueProvider(argument -> argument instanceof OptionSpec flag
                ? defaults.get(flag.longestName().substring("--".length())) : null);
        line.setOverwrittenOptionsAllowed(true);
        CommandErrors.explainOn(err, line);
    }

    /// Returns picocli's definition of `kvd snapshot` with its commands.
    public CommandLine commands() {
        return line;
    }

    /// Runs a command.
    ///
    /// @param arguments the arguments after `kvd snapshot`
    /// @return the exit code
    public int run(List<String> arguments) {
        return line.execute(CommandFirst.of(arguments, line.getSubcommands().keySet())
                .toArray(String[]::new));
    }

    @Override
    public void run() {
        line.usage(out);
    }

    /// Returns the file that a command gets as its only argument.
    ///
    /// @param refusal the error text if there is not exactly one argument
    static String file(List<String> arguments, String refusal) {
        if (arguments.size() != 1) {
            throw SnapshotFailure.arguments(refusal);
        }
        return arguments.getFirst();
    }

    /// The command `snapshot status`, which checks a file and prints its hash, revision and size.
    @Command(name = "status", description = "Checks a file and shows its hash, revision, keys, size"
            + " and version.")
    static final class Status implements Callable<Integer> {

        private final PrintStream out;

        @Parameters(arity = "0..*", paramLabel = "FILE")
        private List<String> arguments = List.of();

        @Option(names = {"-w", "--write-out"}, paramLabel = "FORMAT", defaultValue = "simple",
                description = "simple, fields, json or table (default: ${DEFAULT-VALUE})")
        private String form = "simple";

        Status(PrintStream out) {
            this.out = out;
        }

        @Override
        public Integer call() throws IOException {
            Path path = Path.of(
                    file(arguments, "snapshot status requires exactly one argument"));
            EtcdGuard.refuseAsDatabase(DiskFiles.INSTANCE, path);
            try (BoltFile file = BoltFile.open(DiskFiles.INSTANCE, path)) {
                var survey = new RowSurvey();
                SnapshotStatus status = SnapshotStatus.of(file, survey);
                requireRightHash(path);
                if (survey.hasInvalidRow()) {
                    InvalidRowPolicy.REFUSE.check(path, new BoltRows(file));
                }
                out.println(StatusText.of(status, form));
                return 0;
            } catch (NoSuchFileException missing) {
                throw SnapshotFailure.because("stat " + path + ": no such file or directory");
            } catch (BrokenStore unreadable) {
                throw SnapshotFailure.because(unreadable.getMessage());
            }
        }

        /// A database that was copied from a data directory has no hash.
        private static void requireRightHash(Path path) throws IOException {
            Optional<String> problem = SnapshotTrailer.present(Files.size(path))
                    ? SnapshotTrailer.problem(DiskFiles.INSTANCE, path) : Optional.empty();
            if (problem.isPresent()) {
                throw SnapshotFailure.because(path + " is damaged: " + problem.get());
            }
        }
    }
}
