package kv.bench.flood;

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

/// The command `bench flood`, which compares how kvd and etcd serve one client beside a flood.
@Command(
        name = "flood",
        description = "Floods kvd and a peer alternately with large ranges and puts, and prints"
                + " the latency of another client next to its quiet value.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class FloodCommand implements Callable<Integer> {

    private static final int SHORT_RUN_SECONDS = 4;

    @Mixin
    private Contest contest;

    @Option(names = "--duration", description = "Seconds of each of the four measurements.",
            defaultValue = "10")
    private int durationS;

    @Option(names = "--short", description = "Takes less than a minute for each server.")
    private boolean brief;

    @Option(names = "--rate", description = "Requests per second of the other client.",
            defaultValue = "500")
    private int rate;

    @Option(names = "--ranges", description = "Concurrent ranges of the flood.",
            defaultValue = "32")
    private int ranges;

    @Option(names = "--range-keys", description = "Keys of 1 KiB in a range.",
            defaultValue = "5000")
    private int rangeKeys;

    @Option(names = "--puts", description = "Concurrent puts of the flood.", defaultValue = "32")
    private int puts;

    @Option(names = "--put-bytes", description = "Length of their values.",
            defaultValue = "262144")
    private int putBytes;

    @Option(names = "--cluster",
            description = "Starts three members. Both clients use the leader.")
    private boolean cluster;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        var settings = new FloodTrial.Settings(
                new FloodClient.Size(ranges, rangeKeys, puts, putBytes),
                rate, Duration.ofSeconds(brief ? SHORT_RUN_SECONDS : durationS), cluster);
        return contest.run(command.getOut(), command.getErr(),
                turn -> new FloodTrial(settings, turn).run());
    }
}
