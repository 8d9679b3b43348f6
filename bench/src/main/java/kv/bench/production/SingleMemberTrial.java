package kv.bench.production;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.large.BulkLoad;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;
import kv.bench.secure.Handshakes;
import kv.bench.secure.Lists;
import kv.bench.watch.IdleWatches;
import picocli.CommandLine.Option;

/// Measures a single member with TLS: large responses, large requests and connections.
final class SingleMemberTrial {

    static final List<MeasureGroup> GROUPS =
            List.of(MeasureGroup.GAP, MeasureGroup.VALUES, MeasureGroup.CONNECTIONS);

    private static final int KEY_BYTES = 64;
    private static final int VALUE_BYTES = 8 << 10;
    private static final int LARGE_BYTES = 1 << 20;
    private static final int WRITER_COUNT = 4;
    /// Number of keys in each large range that competes with the watch.
    private static final int GAP_KEY_COUNT = 1000;
    private static final int LIST_KEY_COUNT = 20_000;
    private static final int LIST_COUNT = 10;
    private static final int GC_TRIGGER_CLIENTS = 100;
    private static final int GC_TRIGGER_GETS = 100_000;

    @Option(names = "--gap", description = "Seconds of the watch beside large ranges.",
            defaultValue = "5")
    private int gapS;

    @Option(names = "--megabytes", description = "Puts of 1 MB.", defaultValue = "300")
    private int megabytes;

    @Option(names = "--handshakes", description = "Measured new connections, after as many others.",
            defaultValue = "400")
    private int handshakes;

    @Option(names = "--idle-connections", description = "Idle connections with one watcher each.",
            defaultValue = "2000")
    private int idleConnections;

    void run(TrialEnvironment env, Set<MeasureGroup> groups)
            throws IOException, InterruptedException {
        try (ServerProcess member = env.newMember()) {
            member.start();
            Map<MeasureGroup, TrialEnvironment.Step> steps = Map.of(
                    MeasureGroup.GAP, () -> measureWatchGap(env, member),
                    MeasureGroup.VALUES, () -> measureLargePuts(env, member),
                    MeasureGroup.CONNECTIONS, () -> measureHandshakes(env, member));
            env.runAll(GROUPS.stream().filter(groups::contains).map(steps::get).toList());
        }
    }

    private static KeySpace fillKeys(TrialEnvironment env, ServerProcess member, int count) {
        KeySpace space = new KeySpace(count, KEY_BYTES, VALUE_BYTES);
        try (Clients clients = env.connect(List.of(member.endpoint()), 1)) {
            new BulkLoad(clients, env.turn().progress()).keys(space);
        }
        return space;
    }

    private void measureWatchGap(TrialEnvironment env, ServerProcess member) {
        KeySpace space = fillKeys(env, member, GAP_KEY_COUNT);
        try (Clients reader = env.connect(List.of(member.endpoint()), 1);
                Clients writer = env.connect(List.of(member.endpoint()), 1)) {
            env.recordMeasure(Measure.EVENT_GAP, new WatchGapMeter(reader, space)
                    .measureLongestGapMs(env, writer, Duration.ofSeconds(gapS)));
        }
    }

    /// Measures the CPU time of 1 MB puts. Pauses before and after the puts, so that the storage
    /// engine's background work is charged to the writes that have caused it.
    private void measureLargePuts(TrialEnvironment env, ServerProcess member)
            throws InterruptedException {
        try (Clients clients = env.connect(List.of(member.endpoint()), WRITER_COUNT)) {
            member.pause(1000);
            double cpu = member.costs().cpuSeconds();
            LoadRun.fill(clients, new KeySpace(megabytes, KEY_BYTES, LARGE_BYTES), WRITER_COUNT);
            member.pause(2000);
            env.recordMeasure(Measure.LARGE_PUT_CPU,
                    (member.costs().cpuSeconds() - cpu) * 1e3 / megabytes);
        }
    }

    private void measureHandshakes(TrialEnvironment env, ServerProcess member)
            throws InterruptedException {
        int count = Math.ceilDiv(handshakes, Handshakes.THREADS) * Handshakes.THREADS;
        Handshakes.run(member.endpoint(), count, env.certificates()::newContext);
        double cpu = member.costs().cpuSeconds();
        Handshakes.run(member.endpoint(), count, env.certificates()::newContext);
        env.recordMeasure(Measure.CONNECTION_CPU,
                (member.costs().cpuSeconds() - cpu) * 1e3 / count);
    }

    /// Measures the CPU time of listing all values in one response, on a fresh member without TLS.
    void measureLargeList(TrialEnvironment env) throws IOException, InterruptedException {
        try (ServerProcess member = new ServerProcess(env.turn().binary(), env.newDirectory())) {
            member.start();
            try (Clients clients = Clients.connect(List.of(member.endpoint()), 1)) {
                new BulkLoad(clients, env.turn().progress())
                        .keys(new KeySpace(LIST_KEY_COUNT, KEY_BYTES, VALUE_BYTES));
            }
            member.pause(2000);
            double cpu = member.costs().cpuSeconds();
            for (int i = 0; i < LIST_COUNT; i++) {
                long bytes = Lists.read(member.endpoint(), 1).getFirst();
                if (bytes < (long) LIST_KEY_COUNT * VALUE_BYTES) {
                    throw new IllegalStateException("the list has only " + bytes + " bytes");
                }
            }
            env.recordMeasure(Measure.LARGE_LIST_CPU,
                    (member.costs().cpuSeconds() - cpu) * 1e3 / LIST_COUNT);
        }
    }

    /// Measures the memory of idle connections with one watcher each. Uses a fresh member, because
    /// memory left over from other loads would hide the growth.
    void measureIdleWatchers(TrialEnvironment env) throws IOException, InterruptedException {
        try (ServerProcess member = env.newMember()) {
            member.start();
            double before = stableRssMegabytes(env, member);
            try (IdleWatches idle = IdleWatches.open(
                    member.endpoint(), env.certificates().newContext(), idleConnections)) {
                double grown = stableRssMegabytes(env, member) - before;
                idle.requireOpen();
                env.recordMeasure(Measure.CONNECTION_RSS, grown * 1024 / idle.count());
            }
        }
    }

    /// Returns the member's resident memory after many gets, because kvd and etcd release memory
    /// only when their garbage collectors run.
    private static double stableRssMegabytes(TrialEnvironment env, ServerProcess member)
            throws InterruptedException {
        try (Clients clients = env.connect(List.of(member.endpoint()), WRITER_COUNT)) {
            LoadRun.repeat(clients, Operation.SERIALIZABLE, new KeySpace(1, KEY_BYTES, 1),
                    GC_TRIGGER_CLIENTS, GC_TRIGGER_GETS);
        }
        member.pause(2000);
        return member.costs().rssMegabytes();
    }
}
