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
import kv.bench.load.ResponseForwarder;
import kv.bench.load.ToleratedErrors;

/// Keeps leases with the shortest possible TTL alive, and counts those that expire anyway. Like
/// etcd's client, it renews each lease after a third of its TTL. Used by one thread.
final class KeepAliveLeases implements AutoCloseable {

    private static final int LEASE_COUNT = 20;
    private static final int TTL_SECONDS = 2;

    private final Clients client;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ToleratedErrors errors = new ToleratedErrors("the stream of lease renewals");
    /// The keep-alive stream. Only the timer's thread uses it and `streamEnd`.
    private RequestSink<LeaseKeepAliveRequest> stream;
    private CompletableFuture<Void> streamEnd = CompletableFuture.completedFuture(null);

    KeepAliveLeases(Clients client) {
        this.client = client;
        long periodMs = TimeUnit.SECONDS.toMillis(TTL_SECONDS) / 3;
        for (long id = 1; id <= LEASE_COUNT; id++) {
            client.caller(0).ask(LeaseService.class, LeaseService::leaseGrant,
                    LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL_SECONDS).build());
            var renewal = LeaseKeepAliveRequest.newBuilder().setID(id).build();
            timer.scheduleAtFixedRate(() -> send(renewal), periodMs * id / LEASE_COUNT, periodMs,
                    TimeUnit.MILLISECONDS);
        }
    }

    private void send(LeaseKeepAliveRequest renewal) {
        if (streamEnd.isCompletedExceptionally()) {
            errors.report(streamEnd.exceptionNow().toString());
        }
        if (streamEnd.isDone()) {
            streamEnd = new CompletableFuture<>();
            stream = client.leases(0).leaseKeepAlive(
                    ClientCall.unlimited(), new ResponseForwarder<>(_ -> { }, streamEnd));
        }
        stream.next(renewal);
    }

    /// The number of leases that have expired.
    long expiredCount() {
        return LongStream.rangeClosed(1, LEASE_COUNT).filter(id -> client.caller(0).ask(
                LeaseService.class, LeaseService::leaseTimeToLive,
                LeaseTimeToLiveRequest.newBuilder().setID(id).build()).getTTL() < 0).count();
    }

    @Override
    public void close() {
        timer.close();
    }
}
