package kv.bench;

import java.util.ArrayList;
import java.util.List;
import kv.bench.backup.BackupCommand;
import kv.bench.calls.CallsCommand;
import kv.bench.contest.ReportCommand;
import kv.bench.cores.CoresCommand;
import kv.bench.distance.DistanceCommand;
import kv.bench.flood.FloodCommand;
import kv.bench.large.LargeCommand;
import kv.bench.load.LoadCommand;
import kv.bench.locks.HandoversCommand;
import kv.bench.locks.LocksCommand;
import kv.bench.micro.IndexCommand;
import kv.bench.overload.OverloadCommand;
import kv.bench.pods.CapacityCommand;
import kv.bench.pods.ColdCommand;
import kv.bench.pods.GrowthCommand;
import kv.bench.pods.PodsCommand;
import kv.bench.pods.SendCommand;
import kv.bench.production.ProductionCommand;
import kv.bench.restart.RestartCommand;
import kv.bench.secure.SecureCommand;
import kv.bench.watch.WatchCommand;
import kv.bench.year.YearCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The main class of `bench/run`.
@Command(
        name = "bench",
        description = "Measures kvd and etcd with the same client.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PodsCommand.class, SendCommand.class, GrowthCommand.class, CapacityCommand.class,
            ProductionCommand.class, ReportCommand.class, ColdCommand.class, RestartCommand.class,
            LoadCommand.class, WatchCommand.class, LargeCommand.class,
            SecureCommand.class, FloodCommand.class, OverloadCommand.class, BackupCommand.class,
            DistanceCommand.class, HandoversCommand.class, CallsCommand.class,
            YearCommand.class, CoresCommand.class, LocksCommand.class, IndexCommand.class})
public final class Main {

    private Main() {
    }

    /// Runs a command and exits with its exit code. Options without a command are those of
    /// `pods`.
    public static void main(String... args) {
        List<String> words = new ArrayList<>(List.of(args));
        if (args.length > 0 && args[0].matches("--(?!help|version).*")) {
            words.addFirst("pods");
        }
        // The servers of a run must not outlive it, if it is ended by a signal.
        Runtime.getRuntime().addShutdownHook(new Thread(
                () -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
        System.exit(new CommandLine(new Main())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    command.getErr().println("bench: " + failure.getMessage());
                    return 1;
                })
                .execute(words.toArray(String[]::new)));
    }
}
