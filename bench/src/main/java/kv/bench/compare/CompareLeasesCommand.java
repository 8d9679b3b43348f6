package kv.bench.compare;

import java.io.IOException;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench compare-leases`, which compares kvd with etcd for many leases.
@Command(
        name = "compare-leases",
        description = "Grants, renews and expires many leases on kvd and a peer alternately"
                + " and prints the ratios.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class CompareLeasesCommand implements Callable<Integer> {

    @Mixin
    private Contest contest;

    @Option(names = "--count", description = "Number of leases.", defaultValue = "100000")
    private int count;

    @Option(
            names = "--ttl",
            description = "Shortest TTL in seconds; all leases must be granted within this time.",
            defaultValue = "60")
    private int ttlS;

    @Option(names = "--spread", description = "Seconds from the first expiry to the last.",
            defaultValue = "60")
    private int spreadS;

    @Option(names = "--bare", description = "Attach no keys to the leases.")
    private boolean bare;

    @Option(names = "--rate", description = "Puts per second.", defaultValue = "1000")
    private int rate;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), turn -> new LeaseTrial(
                new LeaseTrial.Settings(count, ttlS, spreadS, !bare, rate), turn).run());
    }
}
