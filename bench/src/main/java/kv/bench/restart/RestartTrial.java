package kv.bench.restart;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadResult;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;

/// Restarts one follower of a warm cluster several times. As soon as the follower is healthy, it
/// gets puts at a fixed rate from clients with certificates. Used by one thread.
final class RestartTrial {

    private static final int CONNECTIONS = 3;
    private static final int CALLERS = 150;
    private static final int WARMUP_PUTS_PER_SECOND = 2000;
    private static final Duration MEASURED_TIME = Duration.ofSeconds(5);
    private static final KeySpace KEYS = new KeySpace(1000, 32, 2048);

    private final Settings settings;
    private final Contest.Turn turn;
    private final BenchCertificates certificates;

    /// The options of the command. The lists of cores have the format of `taskset`.
    record Settings(
            int restarts, int rate, Duration warmup, String followerCores, String otherCores) {
    }

    RestartTrial(Settings settings, Contest.Turn turn) throws IOException, InterruptedException {
        this.settings = settings;
        this.turn = turn;
        certificates = BenchCertificates.create(turn.directory().resolve("certificates"));
    }

    void run() throws IOException, InterruptedException {
        // The warm-up uses all cores, so that the JIT compilers finish sooner.
        pinLoadAndMembers(settings.otherCores() + "," + settings.followerCores());
        try (ServerCluster cluster = ServerCluster.launch(turn.binary(), turn.directory(),
                ServerCluster.MEMBERS, member -> member.secure(certificates)).healthy()) {
            ServerProcess follower = cluster.members().getLast();
            if (follower == cluster.leader()) {
                follower = cluster.members().getFirst();
            }
            sendPuts(follower, WARMUP_PUTS_PER_SECOND, settings.warmup());
            follower.launchOnCores(settings.followerCores());
            // The first restart is not measured: the other processes run that code for the first
            // time.
            follower.stop();
            cluster.revive(follower);
            sendPuts(follower, settings.rate(), MEASURED_TIME);
            pinLoadAndMembers(settings.otherCores());
            for (int i = 0; i < settings.restarts(); i++) {
                measureRestart(cluster, follower);
            }
        }
        Contest.wipe(turn.directory());
    }

    private void measureRestart(ServerCluster cluster, ServerProcess follower)
            throws IOException, InterruptedException {
        follower.stop();
        long startNs = System.nanoTime();
        cluster.revive(follower);
        double startSeconds = (System.nanoTime() - startNs) / 1e9;
        double startCpuSeconds = follower.costs().cpuSeconds();
        LoadResult puts = sendPuts(follower, settings.rate(), MEASURED_TIME);
        turn.read(Measure.RESTARTED_P99, puts.millisAt(99));
        turn.read(Measure.RESTARTED_SLOWEST, puts.millisAt(100));
        turn.read(Measure.RESTARTED_CPU, follower.costs().cpuSeconds() - startCpuSeconds);
        turn.read(Measure.RESTARTED_START, startSeconds);
    }

    private LoadResult sendPuts(ServerProcess member, int rate, Duration duration) {
        var plan = new LoadPlan(Operation.PUT, KEYS, CALLERS, rate, Duration.ZERO, duration);
        try (Clients clients = Clients.connect(
                List.of(member.endpoint()), CONNECTIONS, certificates.clientTls())) {
            LoadResult result = LoadRun.of(clients, plan, () -> { });
            if (result.failures() > 0) {
                throw result.failure();
            }
            return result;
        }
    }

    private static void pinLoadAndMembers(String cores) throws IOException, InterruptedException {
        for (ProcessHandle member : ProcessHandle.current().children().toList()) {
            pin(member, cores);
        }
        pin(ProcessHandle.current(), cores);
    }

    private static void pin(ProcessHandle process, String cores)
            throws IOException, InterruptedException {
        Process taskset = new ProcessBuilder("taskset", "--all-tasks", "--cpu-list", "--pid", cores,
                Long.toString(process.pid()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        String error = new String(taskset.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        if (taskset.waitFor() != 0) {
            throw new IOException(error.strip() + "; check --follower-cores and --other-cores");
        }
    }
}
