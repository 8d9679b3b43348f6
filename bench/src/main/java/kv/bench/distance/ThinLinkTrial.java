package kv.bench.distance;

import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.spi.client.ClientTls;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.KeySpace;
import kv.bench.pods.ApiServerConnections;
import kv.bench.pods.GrpcMethods;

/// Measures a new cluster of three members, each of which sends at a limited rate.
final class ThinLinkTrial {

    private static final KeySpace LARGE = new KeySpace(100, 16, 100_000);
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    /// The queue of an overload needs this long to reach the deadline and to settle.
    private static final Duration WARM_UP = DEADLINE.multipliedBy(3);
    private static final double OVERLOAD = 1.6;
    /// The lag of the returning follower, as time of its link.
    private static final double LAG_SECONDS = 1.6;
    private static final long RENEWAL_PERIOD_MS = 25;

    private final Spread spread;
    private final Duration time;
    private final Contest.Turn turn;
    private final Map<ServerProcess, DelayRelay> relays = new HashMap<>();
    private final IntFunction<MessageLite> puts = DistanceTrial.puts(LARGE);

    ThinLinkTrial(Spread spread, Duration time, Contest.Turn turn) {
        this.spread = spread;
        this.time = time;
        this.turn = turn;
    }

    void run() throws IOException, InterruptedException {
        try (ServerCluster cluster = ServerCluster.launch(
                turn.binary(), turn.directory(), ServerCluster.MEMBERS, this::setUp).healthy()) {
            ServerProcess leader = cluster.leader();
            try (var client =
                    new ApiServerConnections(List.of(leader.endpoint()), ClientTls.NONE)) {
                measureReturn(cluster, leader, client);
                measureOverload(cluster, client);
            }
        } finally {
            for (DelayRelay relay : relays.values()) {
                relay.close();
            }
        }
        Contest.wipe(turn.directory());
    }

    private void setUp(ServerProcess member) {
        try {
            relays.put(member, new DelayRelay(member.peerUrl(), spread));
            member.advertisePeerUrl(relays.get(member).url());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// A follower returns with a lag, while a client renews its lease.
    private void measureReturn(ServerCluster cluster, ServerProcess leader,
            ApiServerConnections client) throws IOException, InterruptedException {
        ServerProcess follower =
                cluster.members().stream().filter(one -> one != leader).findFirst().orElseThrow();
        follower.stop();
        int putCount = (int) (LAG_SECONDS * spread.bytesPerSecond() / LARGE.valueBytes());
        for (int number = 0; number < putCount; number++) {
            call(client, "KV/Put", puts.apply(number)).join();
        }
        call(client, "Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(1).setTTL(3_600).build()).join();
        MessageLite renewal = LeaseKeepAliveRequest.newBuilder().setID(1).build();
        Future<?> renewals = client.loop().scheduleAtFixedRate(
                () -> call(client, "Lease/LeaseKeepAlive", renewal),
                0, RENEWAL_PERIOD_MS, TimeUnit.MILLISECONDS);
        long beforeBytes = carriedBytes();
        long startNs = System.nanoTime();
        cluster.revive(follower);
        turn.read(spread.measure("RETURN"), (System.nanoTime() - startNs) / 1e9);
        cluster.pause(DEADLINE); // copies may still be under way
        renewals.cancel(false);
        turn.read(spread.measure("SENT"),
                (double) (carriedBytes() - beforeBytes) / putCount / LARGE.valueBytes());
    }

    private long carriedBytes() {
        return relays.values().stream().mapToLong(DelayRelay::carriedBytes).sum();
    }

    private void measureOverload(ServerCluster cluster, ApiServerConnections client)
            throws InterruptedException {
        // The leader sends each put to two followers.
        double capacity = spread.bytesPerSecond() / 2 / LARGE.valueBytes();
        double rate = OVERLOAD * capacity;
        List<CompletableFuture<Boolean>> sent = new ArrayList<>();
        Future<?> load = client.loop().scheduleAtFixedRate(
                () -> sent.add(call(client, "KV/Put", puts.apply(sent.size()))
                        .handle((_, failure) -> failure == null)),
                0, (long) (1e9 / rate), TimeUnit.NANOSECONDS);
        // The load goes on for one more deadline, or the last puts would have no competition.
        cluster.pause(WARM_UP.plus(time).plus(DEADLINE));
        load.cancel(false);
        long answerCount = CompletableFuture.supplyAsync(() -> List.copyOf(sent), client.loop())
                .join().stream().skip((long) (rate * WARM_UP.toSeconds()))
                .limit((long) (rate * time.toSeconds())).filter(CompletableFuture::join).count();
        turn.read(spread.measure("SHARE"), answerCount / capacity / time.toSeconds());
    }

    private static CompletableFuture<Integer> call(
            ApiServerConnections client, String method, MessageLite request) {
        return ApiServerConnections.call(
                client.pick(0), GrpcMethods.unparsed(method), request, DEADLINE);
    }
}
