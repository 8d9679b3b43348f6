package kv.bench.distance;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench distance`.
@Command(
        name = "distance",
        description = "Compares kvd with a peer across zones and regions, on slow volumes and over"
                + " thin links.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        defaultValueProvider = Contest.OnceOnDisk.class)
public final class DistanceCommand implements Callable<Integer> {

    @Mixin
    private Contest contest;

    @Option(names = "--only", split = ",", description = "Where the members are.",
            defaultValue = "zones,regions,volumes,mbit10,mbit100")
    private List<Spread> spreads;

    @Option(names = "--seconds", description = "Length of each load, and of its warm-up.",
            defaultValue = "5")
    private int seconds;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Duration time = Duration.ofSeconds(seconds);
        return contest.run(spec.commandLine().getOut(), spec.commandLine().getErr(),
                spreads.stream().<Contest.Trial>map(spread -> turn -> {
                    if (spread.isThin()) {
                        new ThinLinkTrial(spread, time, turn).run();
                    } else {
                        new DistanceTrial(spread, time, turn).run();
                    }
                    if (spread == Spread.VOLUMES && !contest.isPeer(turn)) {
                        new SlowVolumeTrial(time, turn).run();
                    }
                }).toList());
    }
}
