package kv.bench.large;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench large`, which measures everything that grows with the stored data, and
/// compares kvd with etcd.
@Command(
        name = "large",
        description = "Runs kvd and a peer alternately and compares memory, pauses and restarts"
                + " with many keys, many leases and large values.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class LargeCommand implements Callable<Integer> {

    @Mixin
    private Contest contest;

    @Mixin
    private Sizes sizes;

    @Option(
            names = "--only",
            description = "${COMPLETION-CANDIDATES}, separated by commas.",
            split = ",",
            defaultValue = "keys,pauses,cluster,requests,leases")
    private Set<Part> parts;

    @Spec
    private CommandSpec spec;

    /// The parts of the measurement. Each starts with empty servers.
    private enum Part { KEYS, PAUSES, CLUSTER, REQUESTS, LEASES, WATCHERS, VALUES }

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), this::run);
    }

    private void run(Contest.Turn turn) throws IOException, InterruptedException {
        KeysTrial keys = new KeysTrial(sizes, turn);
        for (Part part : parts) {
            Files.createDirectory(turn.directory());
            switch (part) {
                case KEYS -> keys.memoryAndRestart();
                case PAUSES -> keys.pauses();
                case CLUSTER -> keys.leaderChanges();
                case REQUESTS -> keys.requests();
                case LEASES -> new LeasesTrial(sizes, turn).run();
                case WATCHERS -> new WatchersTrial(sizes, turn).run();
                case VALUES -> new ValuesTrial(sizes, turn).run();
            }
            Contest.wipe(turn.directory());
        }
    }
}
