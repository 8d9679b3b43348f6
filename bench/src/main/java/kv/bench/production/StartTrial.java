package kv.bench.production;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.service.KvService;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.large.BulkLoad;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;
import picocli.CommandLine.Option;

/// Measures the start of a new cluster, and the restart of a killed member with many keys.
final class StartTrial {

    private static final int KEY_BYTES = 64;
    private static final int CONNECTION_COUNT = 10;
    private static final int CLIENT_COUNT = 500;
    private static final int PUTS_BEFORE_KILL = 25_000;
    private static final int RENEWING_CLIENTS = 50;
    private static final int RENEWAL_COUNT = 30_000;

    @Option(names = "--starts", description = "New clusters. Their median counts, because the time"
            + " of an election is random.", defaultValue = "3")
    private int starts;

    @Option(names = "--keys", description = "Keys of the killed member.", defaultValue = "5000000")
    private int keys;

    @Option(names = "--val-size", description = "Bytes of each of their values.",
            defaultValue = "256")
    private int valueBytes;

    void measureFirstWrite(TrialEnvironment env) throws IOException, InterruptedException {
        List<Double> seconds = new ArrayList<>();
        List<Double> cpuSeconds = new ArrayList<>();
        for (int i = 0; i < starts; i++) {
            long from = System.nanoTime();
            try (ServerCluster cluster = env.launchCluster()) {
                ServerProcess member = cluster.members().getFirst();
                member.awaitHealth();
                try (Clients clients = env.connect(List.of(member.endpoint()), 1)) {
                    LoadRun.fill(clients, new KeySpace(1, KEY_BYTES, 1), 1);
                    seconds.add((System.nanoTime() - from) / 1e9);
                    cpuSeconds.add(cluster.cpuSeconds() / cluster.members().size());
                }
                if (i == starts - 1) {
                    measureFirstRenewals(env, cluster.healthy());
                }
            }
        }
        env.recordMeasure(Measure.FIRST_WRITE, TrialEnvironment.median(seconds));
        env.recordMeasure(Measure.FIRST_WRITE_CPU, TrialEnvironment.median(cpuSeconds));
    }

    private static void measureFirstRenewals(TrialEnvironment env, ServerCluster cluster) {
        double cpu = cluster.cpuSeconds();
        try (Clients clients = env.connect(cluster.endpoints(), cluster.members().size())) {
            LeaseRenewalLoad renewals = new LeaseRenewalLoad(clients, RENEWING_CLIENTS);
            long count = 0;
            while (count < RENEWAL_COUNT) {
                count += renewals.run(Duration.ofMillis(500));
            }
            env.recordMeasure(Measure.FIRST_RENEWALS_CPU,
                    (cluster.cpuSeconds() - cpu) * 1e6 / count);
        }
    }

    /// Measures the restart of a killed member. The member has never shut down cleanly, so it can
    /// use only what it has saved while running.
    void measureCrashRestart(TrialEnvironment env) throws IOException, InterruptedException {
        KeySpace space = new KeySpace(keys, KEY_BYTES, valueBytes);
        try (ServerProcess member = env.newMember()) {
            member.start();
            try (Clients clients = env.connect(List.of(member.endpoint()), CONNECTION_COUNT)) {
                new BulkLoad(clients, env.turn().progress()).keys(space);
                LoadRun.scatter(clients, Operation.PUT, space, CLIENT_COUNT,
                        Math.min(keys, PUTS_BEFORE_KILL));
                member.kill();
            }
            double seconds = member.start();
            try (Clients clients = env.connect(List.of(member.endpoint()), 1)) {
                long found = clients.caller(0).ask(KvService.class, KvService::range,
                        RangeRequest.newBuilder().setKey(space.key(0))
                                .setRangeEnd(space.key(keys)).setCountOnly(true).build())
                        .getCount();
                if (found != keys) {
                    throw new IllegalStateException(found + " of " + keys + " keys are left");
                }
            }
            env.recordMeasure(Measure.CRASH_RESTART, seconds);
        }
    }
}
