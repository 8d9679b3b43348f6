package kv.bench.restart;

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

/// The command `bench restart`, which compares kvd and etcd just after a restart.
@Command(
        name = "restart",
        description = "Restarts a follower on a CPU core of its own, and prints the latency of"
                + " puts in its first five seconds. Needs taskset and two cores.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        defaultValueProvider = Contest.Once.class)
public final class RestartCommand implements Callable<Integer> {

    @Mixin
    private Contest contest;

    @Option(names = "--restarts", description = "Restarts in each turn.", defaultValue = "5")
    private int restarts;

    @Option(names = "--rate", description = "Puts per second.", defaultValue = "300")
    private int rate;

    @Option(names = "--warmup", description = "Seconds of load before the first restart.",
            defaultValue = "20")
    private int warmupS;

    @Option(names = "--follower-cores", description = "The CPU cores of the restarted follower.",
            defaultValue = "1")
    private String followerCores;

    @Option(names = "--other-cores", description = "The CPU cores of the load and of the other two"
            + " members.", defaultValue = "0")
    private String otherCores;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        var settings = new RestartTrial.Settings(
                restarts, rate, Duration.ofSeconds(warmupS), followerCores, otherCores);
        return contest.run(command.getOut(), command.getErr(),
                turn -> new RestartTrial(settings, turn).run());
    }
}
