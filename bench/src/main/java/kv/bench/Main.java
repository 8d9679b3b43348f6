package kv.bench;

import kv.bench.backup.BackupCommand;
import kv.bench.compare.BudgetCommand;
import kv.bench.compare.ClusterCommand;
import kv.bench.compare.CompareCommand;
import kv.bench.compare.CompareLeasesCommand;
import kv.bench.compare.SecureCommand;
import kv.bench.flood.FloodCommand;
import kv.bench.kube.KubeCommand;
import kv.bench.large.LargeCommand;
import kv.bench.lease.LeaseCommand;
import kv.bench.load.LoadCommand;
import kv.bench.micro.IndexCommand;
import kv.bench.micro.MicroCommand;
import kv.bench.production.ProductionCommand;
import kv.bench.watch.WatchCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The main class of `bench/run`.
@Command(
        name = "bench",
        description = "Measures kvd and etcd with the same client.",
        mixinStandardHelpOptions = true,
        subcommands = {
            ProductionCommand.class, KubeCommand.class,
            LoadCommand.class, LeaseCommand.class, WatchCommand.class, BudgetCommand.class,
            CompareCommand.class, ClusterCommand.class, CompareLeasesCommand.class,
            LargeCommand.class, SecureCommand.class, FloodCommand.class, MicroCommand.class,
            BackupCommand.class, IndexCommand.class})
public final class Main {

    private Main() {
    }

    /// Runs a command and exits with its exit code.
    public static void main(String... args) {
        System.exit(new CommandLine(new Main())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    command.getErr().println("bench: " + failure.getMessage());
                    return 1;
                })
                .execute(args));
    }
}
