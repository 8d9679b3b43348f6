package kv.bench.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench cluster`, which compares three members of kvd with three members of etcd.
@Command(
        name = "cluster",
        description = "Runs three members of kvd and of a peer alternately and prints the ratios.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class ClusterCommand implements Callable<Integer> {

    private static final int KEY_BYTES = 64;
    private static final int VALUE_BYTES = 256;

    @Mixin
    private Contest contest;

    @Option(
            names = "--kills",
            description = "Leader failures in each run; a round has two runs of each program.",
            defaultValue = "10")
    private int kills;

    @Option(names = "--keys", description = "Number of keys.", defaultValue = "10000")
    private int keys;

    @Option(
            names = "--clients",
            description = "Number of requests in flight.",
            defaultValue = "100")
    private int clients;

    @Option(
            names = "--warmup",
            description = "Warm-up before each load except the first, in seconds.",
            defaultValue = "20")
    private int warmupS;

    @Option(
            names = "--duration",
            description = "Duration of each load in seconds; 0 skips the loads.",
            defaultValue = "10")
    private int durationS;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        TrialSettings settings = new TrialSettings(keys, KEY_BYTES, VALUE_BYTES,
                Duration.ofSeconds(warmupS), Duration.ofSeconds(durationS), Duration.ZERO);
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(),
                turn -> new ClusterTrial(settings, clients, kills, turn).run());
    }
}
