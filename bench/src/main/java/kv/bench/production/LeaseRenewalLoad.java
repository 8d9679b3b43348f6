package kv.bench.production;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.service.ClientCall;
import kv.api.service.LeaseService;
import kv.bench.load.Clients;
import kv.bench.load.ResponseForwarder;

/// Clients that each renew a lease in a closed loop. As in etcd's `benchmark lease-keepalive`, each
/// renewal has a stream of its own, which the client cancels after the response. Used by one
/// thread.
final class LeaseRenewalLoad {

    private static final long TTL_SECONDS = 3600;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Clients clients;
    private final List<LeaseKeepAliveRequest> requests;

    LeaseRenewalLoad(Clients clients, int count) {
        this.clients = clients;
        LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
        this.requests = IntStream.range(0, count)
                .mapToObj(i -> clients.caller(i)
                        .start(LeaseService.class, LeaseService::leaseGrant, grant))
                .toList().stream()
                .map(reply -> LeaseKeepAliveRequest.newBuilder().setID(reply.await().getID()))
                .map(LeaseKeepAliveRequest.Builder::build).toList();
    }

    /// Renews the leases for `time`, and returns the number of renewals.
    long run(Duration time) {
        long endNs = System.nanoTime() + time.toNanos();
        List<CompletableFuture<Long>> counts =
                requests.stream().map(request -> new CompletableFuture<Long>()).toList();
        for (int client = 0; client < requests.size(); client++) {
            renew(client, endNs, 1, counts.get(client));
        }
        return counts.stream().mapToLong(CompletableFuture::join).sum();
    }

    private void renew(int client, long endNs, long number, CompletableFuture<Long> count) {
        ClientCall call = ClientCall.within(TIMEOUT);
        CompletableFuture<LeaseKeepAliveResponse> answer = new CompletableFuture<>();
        ResponseForwarder<LeaseKeepAliveResponse> responses =
                new ResponseForwarder<>(answer::complete);
        responses.end().whenComplete((nothing, failure) -> {
            if (!answer.isDone()) {
                count.completeExceptionally(new IllegalStateException("no renewal: " + failure));
            }
        });
        answer.thenAccept(response -> {
            call.cancel();
            if (response.getTTL() <= 0) {
                count.completeExceptionally(new IllegalStateException("a lease is lost"));
            } else if (System.nanoTime() < endNs) {
                renew(client, endNs, number + 1, count);
            } else {
                count.complete(number);
            }
        });
        clients.leases(client).leaseKeepAlive(call, responses).next(requests.get(client));
    }
}
