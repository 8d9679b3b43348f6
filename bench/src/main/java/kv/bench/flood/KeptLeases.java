package kv.bench.flood;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.service.ClientCall;
import kv.api.service.LeaseService;
import kv.api.service.RequestSink;
import kv.bench.load.Clients;
import kv.bench.load.Responses;

/// Keeps leases with the shortest possible TTL alive, and counts those that expire anyway. Like
/// etcd's client, it renews each lease after a third of its TTL. Used by one thread.
final class KeptLeases implements AutoCloseable {

    private static final int COUNT = 20;
    private static final int TTL_S = 2;

    private final Clients client;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    /// The keep-alive stream. Only the timer's thread uses it and `streamEnd`.
    private RequestSink<LeaseKeepAliveRequest> stream;
    private CompletableFuture<Void> streamEnd = CompletableFuture.completedFuture(null);

    KeptLeases(Clients client) {
        this.client = client;
        long periodMs = TimeUnit.SECONDS.toMillis(TTL_S) / 3;
        for (long id = 1; id <= COUNT; id++) {
            client.caller(0).ask(LeaseService.class, LeaseService::leaseGrant,
                    LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL_S).build());
            var renewal = LeaseKeepAliveRequest.newBuilder().setID(id).build();
            timer.scheduleAtFixedRate(() -> send(renewal), periodMs * id / COUNT, periodMs,
                    TimeUnit.MILLISECONDS);
        }
    }

    private void send(LeaseKeepAliveRequest renewal) {
        if (streamEnd.isDone()) {
            streamEnd = new CompletableFuture<>();
            stream = client.leases(0).leaseKeepAlive(
                    ClientCall.unlimited(), new Responses<>(_ -> { }, streamEnd));
        }
        stream.next(renewal);
    }

    /// The number of leases that have expired.
    long lost() {
        return LongStream.rangeClosed(1, COUNT).filter(id -> client.caller(0).ask(
                LeaseService.class, LeaseService::leaseTimeToLive,
                LeaseTimeToLiveRequest.newBuilder().setID(id).build()).getTTL() < 0).count();
    }

    @Override
    public void close() {
        timer.close();
    }
}
