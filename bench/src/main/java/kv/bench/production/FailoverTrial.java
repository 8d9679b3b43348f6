package kv.bench.production;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.ClientCall;
import kv.api.service.Reply;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import picocli.CommandLine.Option;

/// Measures how long writes are unavailable after a failure of the leader: from the kill until the
/// response to a put that was sent after it. A put is sent to each surviving member every ten
/// milliseconds, without waiting for earlier ones. Used by one thread.
final class FailoverTrial {

    private static final long EVERY_MS = 10;
    private static final long DEADLINE_S = 30;
    private static final KeySpace KEYS = new KeySpace(2, 64, 256);

    @Option(names = "--kills", description = "Failures of the leader.", defaultValue = "5")
    private int kills;

    void run(Site site) throws IOException, InterruptedException {
        List<Double> seconds = new ArrayList<>();
        try (ServerCluster cluster = site.launch().healthy()) {
            for (int i = 0; i < kills; i++) {
                seconds.add(killLeader(site, cluster));
            }
        }
        site.read(Measure.FAILOVER_GAP, Site.median(seconds));
        site.read(Measure.FAILOVER_LONGEST, Collections.max(seconds));
    }

    /// Kills the leader with SIGKILL, and restarts it when the others accept writes again.
    ///
    /// @return the time without writes, in seconds
    private static double killLeader(Site site, ServerCluster cluster)
            throws IOException, InterruptedException {
        ServerProcess leader = cluster.leader();
        List<String> survivors = cluster.endpointsWithout(leader);
        SplittableRandom random = new SplittableRandom();
        double seconds;
        try (Clients clients = site.connect(survivors, survivors.size())) {
            put(clients, 0, random, new CompletableFuture<>());
            leader.kill();
            long from = System.nanoTime();
            CompletableFuture<Long> answered = new CompletableFuture<>();
            while (!arrived(answered)) {
                for (int i = 0; i < survivors.size(); i++) {
                    put(clients, i, random, answered);
                }
                if (System.nanoTime() - from > TimeUnit.SECONDS.toNanos(DEADLINE_S)) {
                    throw new IllegalStateException("the remaining members accept no writes");
                }
            }
            seconds = (answered.join() - from) / 1e9;
        }
        cluster.revive(leader);
        return seconds;
    }

    private static boolean arrived(CompletableFuture<Long> answered) throws InterruptedException {
        try {
            answered.get(EVERY_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static void put(Clients clients, int survivor, SplittableRandom random,
            CompletableFuture<Long> answered) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(KEYS.key(survivor)).setValue(KEYS.value(random)).build();
        clients.kv(survivor).put(ClientCall.unlimited(), request, new Reply<PutResponse>() {

            @Override
            public void complete(PutResponse answer) {
                answered.complete(System.nanoTime());
            }

            @Override
            public void fail(KvException refusal) {
                // Expected until there is a new leader.
            }
        });
    }
}
