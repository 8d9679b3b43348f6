package kv.bench.production;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.kube.KubeLoad;
import kv.bench.kube.Tally;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import picocli.CommandLine.Option;

/// Measures what the clients of the other members notice when the leader is killed. Each of these
/// members gets 67 puts a second, which do not wait for earlier ones. Used by one thread.
final class FailoverTrial {

    private static final long EVERY_NS = TimeUnit.MICROSECONDS.toNanos(7_500);
    private static final Duration BEFORE = Duration.ofSeconds(1);
    private static final Duration AFTER = Duration.ofMillis(500);
    private static final KeySpace KEYS = new KeySpace(2, 64, 256);

    @Option(names = "--kills", description = "Failures of the leader.", defaultValue = "20")
    private int kills;

    private final SplittableRandom random = new SplittableRandom();

    void run(Site site) throws IOException, InterruptedException {
        List<KubeLoad.Window> windows = new ArrayList<>();
        try (ServerCluster cluster = site.launch().healthy()) {
            for (int i = 0; i < kills; i++) {
                ServerProcess leader = cluster.leader();
                try (Clients clients = site.connect(cluster.endpointsWithout(leader), 2)) {
                    windows.add(kill(leader, clients));
                }
                cluster.revive(leader);
            }
        }
        read(site, windows, List.of(Measure.FAILOVER_GAP, Measure.FAILOVER_LONGEST,
                Measure.FAILOVER_SLOWEST, Measure.FAILOVER_FAILED));
    }

    /// Notes four rows for the windows around some kills: the median and the longest time without a
    /// write, the median of the slowest write, and the failed writes for each kill.
    static void read(Site site, List<KubeLoad.Window> windows, List<Measure> rows) {
        List<Double> gapsMs = windows.stream().map(window -> window.longestGap() * 1e3).toList();
        site.read(rows.get(0), Site.median(gapsMs));
        site.read(rows.get(1), gapsMs.stream().reduce(0.0, Math::max));
        site.read(rows.get(2), Site.median(
                windows.stream().map(window -> window.writes().millisAt(100)).toList()));
        site.read(rows.get(3), windows.stream().mapToLong(window -> window.writes().failures())
                .average().orElseThrow());
    }

    /// The load goes on until all puts that were sent around the kill have ended.
    private KubeLoad.Window kill(ServerProcess leader, Clients clients)
            throws InterruptedException {
        var load = new Load(clients);
        load.run(BEFORE);
        load.tally.next();
        // On another thread, because the puts go on while the process ends.
        var killed = new FutureTask<>(() -> {
            leader.kill();
            return leader;
        });
        Thread killer = Thread.ofPlatform().start(killed);
        int sent = load.run(AFTER);
        Semaphore ended = load.ended;
        while (!ended.tryAcquire(sent)) {
            load.run(Duration.ofNanos(2 * EVERY_NS));
        }
        killer.join();
        return load.tally.next();
    }

    private final class Load {

        private final Clients clients;
        private final Tally tally = new Tally();
        /// Gets a permit for each put of the last run that has ended.
        private Semaphore ended;

        Load(Clients clients) {
            this.clients = clients;
        }

        /// Returns the number of puts.
        int run(Duration time) {
            ended = new Semaphore(0);
            long startNs = System.nanoTime();
            int count = (int) (time.toNanos() / EVERY_NS);
            for (int i = 0; i < count; i++) {
                put(i % 2, ended);
                LockSupport.parkNanos(startNs + (i + 1) * EVERY_NS - System.nanoTime());
            }
            return count;
        }

        private void put(int member, Semaphore done) {
            long sentNs = System.nanoTime();
            PutRequest request = PutRequest.newBuilder()
                    .setKey(KEYS.key(member)).setValue(KEYS.value(random)).build();
            clients.kv(member).put(ClientCall.unlimited(), request, new Reply<PutResponse>() {
                @Override
                public void complete(PutResponse answer) {
                    tally.written(sentNs);
                    done.release();
                }

                @Override
                public void fail(KvException refusal) {
                    tally.failed(refusal, sentNs);
                    done.release();
                }
            });
        }
    }
}
