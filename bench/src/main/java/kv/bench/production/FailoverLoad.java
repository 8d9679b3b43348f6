package kv.bench.production;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.LeaseService;
import kv.bench.kube.LatencyRecorder;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.ResponseForwarder;

/// The load during a leader's failure. Each of the two other members gets 67 puts a second, and
/// optionally 4 lease renewals. No request waits for an earlier one. Used by one thread.
final class FailoverLoad {

    private static final long PUT_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(7_500);
    /// Number of puts for each lease renewal. It is odd, so that renewals alternate between the
    /// members as puts do. Renewals are rare, because etcd opens many TLS connections to forward
    /// them, which would delay its election.
    private static final int PUTS_PER_RENEWAL = 15;
    /// Age from which an unanswered request counts as still delayed by the leader's failure.
    private static final long DELAY_THRESHOLD_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final Duration MAX_RUN_TIME = Duration.ofMinutes(1);
    private static final long TTL_SECONDS = 3_600;
    private static final KeySpace KEYS = new KeySpace(2, 64, 256);

    private final Clients clients;
    private final SplittableRandom random = new SplittableRandom();
    private final LatencyRecorder writes = new LatencyRecorder();
    private final LatencyRecorder renewals = new LatencyRecorder();
    /// The requests that may still be unanswered, the oldest first.
    private final ArrayDeque<Request> pendingRequests = new ArrayDeque<>();
    /// The id of the renewed lease; 0 if the load has no renewals.
    private long leaseId;
    private long sentPutCount;

    private record Request(long sentNs, CompletableFuture<?> end) {
    }

    FailoverLoad(Clients clients) {
        this.clients = clients;
    }

    void addRenewals() {
        leaseId = clients.caller(0).ask(LeaseService.class, LeaseService::leaseGrant,
                LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build()).getID();
    }

    LatencyRecorder writes() {
        return writes;
    }

    LatencyRecorder renewals() {
        return renewals;
    }

    /// Sends the load for `atLeast`, and then continues until no delayed request is left.
    ///
    /// @throws IllegalStateException if the servers do not catch up
    void run(Duration atLeast) {
        long startNs = System.nanoTime();
        for (long dueNs = startNs; dueNs - startNs < atLeast.toNanos() || hasDelayedRequest();
                dueNs += PUT_INTERVAL_NS) {
            if (dueNs - startNs > MAX_RUN_TIME.toNanos()) {
                throw new IllegalStateException("requests are still delayed after a minute");
            }
            int member = (int) (++sentPutCount % 2);
            track(writes, System.nanoTime(), put(member));
            if (leaseId != 0 && sentPutCount % PUTS_PER_RENEWAL == 0) {
                track(renewals, System.nanoTime(), renew(member));
            }
            LockSupport.parkNanos(dueNs + PUT_INTERVAL_NS - System.nanoTime());
        }
    }

    private boolean hasDelayedRequest() {
        while (!pendingRequests.isEmpty() && pendingRequests.element().end().isDone()) {
            pendingRequests.remove();
        }
        return !pendingRequests.isEmpty()
                && System.nanoTime() - pendingRequests.element().sentNs() > DELAY_THRESHOLD_NS;
    }

    private void track(LatencyRecorder recorder, long sentNs, CompletableFuture<?> response) {
        pendingRequests.add(new Request(sentNs, response.whenComplete((_, failure) -> {
            if (failure == null) {
                recorder.onSuccess(sentNs);
            } else {
                recorder.onFailure(failure, sentNs);
            }
        })));
    }

    private CompletableFuture<?> put(int member) {
        var reply = new AwaitedReply<PutResponse>();
        clients.kv(member).put(ClientCall.unlimited(), PutRequest.newBuilder()
                .setKey(KEYS.key(member)).setValue(KEYS.value(random)).build(), reply);
        return reply.future();
    }

    /// Renews the lease on a new stream, because a server answers the renewals of one stream in
    /// order.
    private CompletableFuture<?> renew(int member) {
        ClientCall call = ClientCall.unlimited();
        var response = new CompletableFuture<LeaseKeepAliveResponse>();
        var responses = new ResponseForwarder<LeaseKeepAliveResponse>(response::complete);
        responses.end().whenComplete((_, failure) -> response.completeExceptionally(
                new IllegalStateException("no renewal: " + failure)));
        clients.leases(member).leaseKeepAlive(call, responses)
                .next(LeaseKeepAliveRequest.newBuilder().setID(leaseId).build());
        return response.thenAccept(renewed -> {
            call.cancel();
            if (renewed.getTTL() <= 0) {
                throw new IllegalStateException("the lease is lost");
            }
        });
    }
}
