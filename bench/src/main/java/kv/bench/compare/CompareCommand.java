package kv.bench.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench compare`, which compares kvd with etcd and prints a table of ratios.
@Command(
        name = "compare",
        description = "Runs kvd and a peer such as etcd alternately and prints the ratios.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class CompareCommand implements Callable<Integer> {

    @Mixin
    private Contest contest;

    @Option(
            names = "--keys",
            description = "Number of keys for reads and restarts; 0 measures only writes.",
            defaultValue = "1000000")
    private int keys;

    @Option(names = "--key-size", description = "Key size in bytes.", defaultValue = "64")
    private int keyBytes;

    @Option(names = "--val-size", description = "Value size in bytes.", defaultValue = "256")
    private int valueBytes;

    @Option(
            names = "--warmup",
            description = "Warm-up before each load, in seconds.",
            defaultValue = "10")
    private int warmupS;

    @Option(names = "--duration", description = "Seconds for each load.", defaultValue = "10")
    private int durationS;

    @Option(
            names = "--idle",
            description = "Pause before memory and disk are measured, in seconds.",
            defaultValue = "60")
    private int idleS;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        TrialSettings settings = new TrialSettings(
                keys, keyBytes, valueBytes,
                Duration.ofSeconds(warmupS), Duration.ofSeconds(durationS),
                Duration.ofSeconds(idleS));
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), turn -> {
            double rate = turn.theirs().median(Measure.PUT_100_RATE).orElse(0);
            new Trial(settings, turn.directory(), turn.readings(), turn.progress())
                    .run(turn.binary(), (int) (rate / 2));
        });
    }
}
