package kv.bench.overload;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The command `bench overload`.
@Command(
        name = "overload",
        description = "Sends kvd and a peer more requests than they can serve, with deadlines, and"
                + " prints how many are answered in time.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        defaultValueProvider = Contest.OnceOnDisk.class)
public final class OverloadCommand implements Callable<Integer> {

    @Mixin
    private Contest contest;

    @Option(names = "--only", split = ",", description = "The loads.",
            defaultValue = "sorted,lists,compares,puts,logins")
    private List<CostlyLoad> loads;

    @Option(names = "--rows", split = ",", description = "What to measure after the highest rate.",
            defaultValue = "above,below,pause")
    private Set<OverloadTrial.Row> rows;

    @Option(names = "--members", description = "Members of the cluster.", defaultValue = "3")
    private int members;

    @Option(names = "--seconds", description = "Length of the rows above and below.",
            defaultValue = "10")
    private int seconds;

    @Option(names = "--warmup", description = "Seconds of load before the first measurement.",
            defaultValue = "10")
    private int warmupS;

    @Option(names = "--deadline", description = "Milliseconds that a client waits for an answer.",
            defaultValue = "1000")
    private int deadlineMs;

    @Option(names = "--pause", description = "Seconds for which the row pause stops all members.",
            defaultValue = "10")
    private int pauseS;

    @Option(names = "--retries", description = "How often the row pause repeats a request.",
            defaultValue = "3")
    private int retries;

    @Option(names = "--patience", description = "Seconds after which a wait for recovery ends.",
            defaultValue = "60")
    private int patienceS;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (members < 1 || seconds < 1 || deadlineMs < 1 || patienceS < 1) {
            throw new ParameterException(spec.commandLine(),
                    "--members, --seconds, --deadline and --patience must be positive");
        }
        var settings = new OverloadTrial.Settings(rows, members, Duration.ofSeconds(seconds),
                Duration.ofSeconds(warmupS), Duration.ofMillis(deadlineMs),
                Duration.ofSeconds(pauseS), retries, Duration.ofSeconds(patienceS));
        return contest.run(spec.commandLine().getOut(), spec.commandLine().getErr(),
                loads.stream().<Contest.Trial>map(
                        load -> turn -> OverloadTrial.run(settings, load, turn)).toList());
    }
}
