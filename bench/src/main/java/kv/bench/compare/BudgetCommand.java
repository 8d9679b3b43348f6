package kv.bench.compare;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench budget`, which compares the cost of the most frequent requests with its
/// targets.
@Command(
        name = "budget",
        description = "Runs kvd and a peer alternately and prints the cost of the most frequent"
                + " requests next to its targets.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class BudgetCommand implements Callable<Integer> {

    @Mixin
    private Contest contest;

    @Option(
            names = "--warmup",
            description = "Requests of each kind before the measured ones.",
            defaultValue = "800000")
    private int warmup;

    @Option(
            names = "--requests",
            description = "Measured requests of each kind.",
            defaultValue = "400000")
    private int requests;

    @Option(
            names = "--idle-connections",
            description = "Idle connections for the measurement of their memory.",
            defaultValue = "5000")
    private int idleConnections;

    @Option(
            names = "--only",
            description = "${COMPLETION-CANDIDATES}, separated by commas.",
            split = ",",
            defaultValue = "requests,idle,watch,cluster")
    private Set<BudgetTrial.Part> parts;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), turn -> new BudgetTrial(
                new BudgetTrial.Settings(warmup, requests, idleConnections, parts), turn).run());
    }
}
