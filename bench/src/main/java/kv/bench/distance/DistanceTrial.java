package kv.bench.distance;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.KeySpace;
import kv.bench.pods.ApiServerConnections;
import kv.bench.pods.GrpcMethods;

/// Measures a new cluster of three members with TLS, whose links have a delay.
record DistanceTrial(Spread spread, Duration time, Contest.Turn turn) {

    private static final int WRITERS = 200;
    private static final int READERS = 20;
    private static final int FAR_WRITERS = 100;
    private static final KeySpace SMALL = new KeySpace(READERS, 16, 256);
    private static final KeySpace OBJECTS = new KeySpace(WRITERS, 16, 15_000);
    private static final KeySpace LARGE = new KeySpace(FAR_WRITERS, 16, 100_000);

    void run() throws IOException, InterruptedException {
        var certificates = BenchCertificates.create(turn.directory().resolve("tls"));
        List<DelayRelay> relays = new ArrayList<>();
        try (ServerCluster cluster = ServerCluster.launch(turn.binary(), turn.directory(),
                ServerCluster.MEMBERS, member -> relays.add(setUp(member, certificates)))
                .healthy()) {
            ServerProcess leader = cluster.leader();
            measure(leader.endpoint(), cluster.endpointsWithout(leader).getFirst(), certificates);
        } finally {
            for (DelayRelay relay : relays) {
                relay.close();
            }
        }
        if (spread.syncDelay().isZero()) {
            measureFarClient(certificates);
        }
        Contest.wipe(turn.directory());
    }

    private DelayRelay setUp(ServerProcess member, BenchCertificates certificates) {
        member.secure(certificates);
        try {
            if (spread.syncDelay().isPositive()) {
                member.delaySyncs(spread.syncDelay());
            }
            var relay = new DelayRelay(member.peerUrl(), spread);
            member.advertisePeerUrl(relay.url());
            return relay;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void measure(String leader, String follower, BenchCertificates certificates)
            throws IOException {
        try (var toLeader = new ApiServerConnections(List.of(leader), certificates.clientTls());
                var toFollower =
                        new ApiServerConnections(List.of(follower), certificates.clientTls())) {
            var atFollower = new ClosedLoop(toFollower, time);
            turn.read(spread.measure("PUT"), atFollower.medianMs(1, "KV/Put", puts(SMALL)));
            turn.read(spread.measure("OBJECTS"),
                    atFollower.medianMs(WRITERS, "KV/Put", puts(OBJECTS)));
            if (spread.syncDelay().isZero()) {
                turn.read(spread.measure("GET"), atFollower.medianMs(READERS, "KV/Range",
                        _ -> RangeRequest.newBuilder().setKey(SMALL.key(0)).build()));
                grantLeases(toLeader);
                turn.read(spread.measure("RENEW_LEADER"), renew(new ClosedLoop(toLeader, time)));
                turn.read(spread.measure("RENEW_FOLLOWER"), renew(atFollower));
            }
        }
    }

    static IntFunction<MessageLite> puts(KeySpace keys) {
        ByteString value = keys.value(new SplittableRandom(1));
        return number -> PutRequest.newBuilder()
                .setKey(keys.key(number % keys.keys())).setValue(value).build();
    }

    private static void grantLeases(ApiServerConnections leader) {
        IntStream.rangeClosed(1, READERS).mapToObj(id -> ApiServerConnections.call(leader.pick(0),
                GrpcMethods.unparsed("Lease/LeaseGrant"),
                LeaseGrantRequest.newBuilder().setID(id).setTTL(3_600).build(),
                Duration.ofSeconds(30))).toList().forEach(CompletableFuture::join);
    }

    /// Each renewal has a stream of its own.
    private static double renew(ClosedLoop loop) {
        return loop.medianMs(READERS, "Lease/LeaseKeepAlive",
                number -> LeaseKeepAliveRequest.newBuilder().setID(1 + number % READERS).build());
    }

    /// Uses a single member, so that only the client's link has a delay.
    private void measureFarClient(BenchCertificates certificates)
            throws IOException, InterruptedException {
        try (ServerCluster one = ServerCluster.launch(turn.binary(),
                turn.directory().resolve("far"), 1, member -> member.secure(certificates))
                .healthy();
                var relay = new DelayRelay(one.endpoints().getFirst(), spread);
                var far =
                        new ApiServerConnections(List.of(relay.url()), certificates.clientTls())) {
            double ms = new ClosedLoop(far, time).medianMs(FAR_WRITERS, "KV/Put", puts(LARGE));
            turn.read(spread.measure("CONNECTION"), FAR_WRITERS * LARGE.valueBytes() / ms / 1e3);
        }
    }
}
