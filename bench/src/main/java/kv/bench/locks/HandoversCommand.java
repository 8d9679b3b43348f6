package kv.bench.locks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.recipes.Lock;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench handovers`, which measures how fast a contended lock changes hands.
@Command(
        name = "handovers",
        description = "Counts the handovers of a contended lock, with kv.recipes and with jetcd's"
                + " own lock.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = Contest.OnDisk.class,
        sortOptions = false,
        showDefaultValues = true)
public final class HandoversCommand implements Callable<Integer> {

    private static final String NAME = "/bench/lock";
    /// Longer than a run, so that neither kind of lock renews a lease.
    private static final Duration TTL = Duration.ofHours(3);

    @Option(names = "--duration", description = "Seconds for each kind of lock.",
            defaultValue = "10")
    private int durationS;

    @Option(names = "--warm-up", description = "Seconds before each measurement, in which Java"
            + " compiles the clients' code.", defaultValue = "40")
    private int warmUpS;

    @Option(names = "--clients", description = "Number of clients.", defaultValue = "8")
    private int clientCount;

    @Mixin
    private Contest contest;

    @Spec
    private CommandSpec spec;

    /// Waits for the lock, and returns what releases it.
    private interface Contender {
        AutoCloseable acquire() throws Exception;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), this::run);
    }

    private void run(Contest.Turn turn) throws IOException, InterruptedException {
        List<Client> clients = new ArrayList<>();
        try (var cluster = ServerCluster.start(turn.binary(), turn.directory())) {
            String[] urls = cluster.endpoints().toArray(String[]::new);
            for (int i = 0; i < clientCount; i++) {
                clients.add(Client.builder().endpoints(urls).build());
            }
            double jetcd = measure(clients, HandoversCommand::withLockService);
            double recipes = measure(clients, HandoversCommand::withRecipes);
            turn.read(Measure.HANDOVER_RATE, contest.isPeer(turn) ? jetcd : recipes);
            turn.read(Measure.HANDOVER_JETCD_RATE, jetcd);
            turn.read(Measure.HANDOVER_RECIPES_RATE, recipes);
        } finally {
            clients.forEach(Client::close);
        }
        Contest.wipe(turn.directory());
    }

    private static Contender withRecipes(Client client) {
        var lock = new Lock(client, NAME, TTL);
        return () -> lock.acquire(TTL);
    }

    private static Contender withLockService(Client client) {
        long lease = client.getLeaseClient().grant(TTL.toSeconds()).join().getID();
        return () -> {
            ByteSequence key = client.getLockClient()
                    .lock(ByteSequence.from(NAME, UTF_8), lease).get().getKey();
            return () -> client.getLockClient().unlock(key).get();
        };
    }

    private double measure(List<Client> clients, Function<Client, Contender> kind)
            throws IOException, InterruptedException {
        List<Contender> contenders = clients.stream().map(kind).toList();
        compete(contenders, warmUpS);
        long startNs = System.nanoTime();
        return compete(contenders, durationS) * 1e9 / (System.nanoTime() - startNs);
    }

    /// Returns the number of grants.
    private int compete(List<Contender> contenders, int seconds)
            throws IOException, InterruptedException {
        var judge = new LockJudge();
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        List<Callable<Void>> loops = contenders.stream().<Callable<Void>>map(contender -> () -> {
            while (System.nanoTime() - endNs < 0) {
                AutoCloseable held = contender.acquire();
                judge.onGrant();
                judge.onRelease();
                held.close();
            }
            return null;
        }).toList();
        try (var threads = Executors.newFixedThreadPool(clientCount)) {
            for (Future<Void> ended : threads.invokeAll(loops)) {
                ended.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
        if (judge.counts().doubleGrants() > 0) {
            throw new IOException("the lock had two holders");
        }
        return judge.counts().grants();
    }
}
