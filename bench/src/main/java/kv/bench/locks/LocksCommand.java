package kv.bench.locks;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.load.Clients;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench locks`, which counts how often a lock has two holders.
@Command(
        name = "locks",
        description = "Counts double grants and abandoned keys of a lock whose clients cancel"
                + " their calls and retry at other members.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = Contest.OnceOnDisk.class,
        sortOptions = false,
        showDefaultValues = true)
public final class LocksCommand implements Callable<Integer> {

    @Option(names = "--only", split = ",", paramLabel = "GROUP", defaultValue = "same,mixed",
            description = "same: three members of one program; mixed: the peer and two of kvd.")
    private Set<Group> groups;

    @Option(names = "--duration", description = "Seconds for each cluster.", defaultValue = "30")
    private int durationS;

    @Option(names = "--clients", description = "Number of clients.", defaultValue = "10")
    private int clients;

    @Option(names = "--hold", description = "Milliseconds for which a client keeps the lock.",
            defaultValue = "20")
    private int holdMs;

    @Option(names = "--patience", description = "A client cancels its n-th call after up to n"
            + " times so many milliseconds.", defaultValue = "100")
    private int patienceMs;

    @Mixin
    private Contest contest;

    @Spec
    private CommandSpec spec;

    private enum Group { SAME, MIXED }

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), this::run);
    }

    private void run(Contest.Turn turn) throws IOException, InterruptedException {
        if (groups.contains(Group.SAME)) {
            LockJudge.Counts counts = compete(turn, turn.binary());
            turn.read(Measure.LOCK_GRANTS, counts.grants());
            turn.read(Measure.LOCK_DOUBLE, counts.doubleGrants());
            turn.read(Measure.LOCK_ABANDONED, counts.abandoned());
            turn.read(Measure.LOCK_KEYS_LEFT, counts.keysLeft());
        }
        if (groups.contains(Group.MIXED) && contest.hasPeer() && !contest.isPeer(turn)) {
            LockJudge.Counts counts = compete(turn, contest.peer());
            turn.read(Measure.MIXED_LOCK_GRANTS, counts.grants());
            turn.read(Measure.MIXED_LOCK_DOUBLE, counts.doubleGrants());
            turn.read(Measure.MIXED_LOCK_ABANDONED, counts.abandoned());
            turn.read(Measure.MIXED_LOCK_KEYS_LEFT, counts.keysLeft());
        }
    }

    private LockJudge.Counts compete(Contest.Turn turn, String thirdBinary)
            throws IOException, InterruptedException {
        List<String> binaries = List.of(turn.binary(), turn.binary(), thirdBinary);
        LockJudge judge = new LockJudge();
        try (var cluster = ServerCluster.launch(binaries, turn.directory(), _ -> { }).healthy();
                var members = Clients.connect(cluster.endpoints(), binaries.size());
                var threads = Executors.newFixedThreadPool(clients)) {
            long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(durationS);
            Callable<Void> client = () -> {
                new LockClient(members, judge, holdMs, patienceMs).runUntil(endNs);
                return null;
            };
            for (Future<Void> ended : threads.invokeAll(Collections.nCopies(clients, client))) {
                ended.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
        Contest.wipe(turn.directory());
        return judge.counts();
    }
}
