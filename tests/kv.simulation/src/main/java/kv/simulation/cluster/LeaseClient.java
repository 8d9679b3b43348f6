package kv.simulation.cluster;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.Services;
import kv.member.service.lease.expiry.LeaseLoop;
import kv.simulation.checker.LeaseChecker;
import kv.simulation.world.SimulatedCall;

/// A client that grants, renews and revokes leases, attaches keys to them and requests their
/// remaining time.
final class LeaseClient {

    private static final int SHORTEST_S = 2;
    private static final int SPAN_S = 8;
    private static final int FAVOURITES = 4;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long KEEPER_IDS = 1_000_000;

    private final Cluster cluster;
    private final SplittableRandom random;
    private final Caller caller;
    private final LeaseChecker checker;
    private final List<LeaseKeeper> keepers;
    private long granted;
    private boolean stopped;

    LeaseClient(Cluster cluster) {
        this.cluster = cluster;
        this.random = cluster.world().random().split();
        this.caller = new Caller(cluster);
        this.checker = cluster.checkers().leases();
        this.keepers = List.of(
                new LeaseKeeper(cluster, KEEPER_IDS), new LeaseKeeper(cluster, 2 * KEEPER_IDS));
        next();
    }

    /// Makes the client send no more requests.
    void stop() {
        stopped = true;
        keepers.forEach(LeaseKeeper::stop);
    }

    private void next() {
        if (stopped) {
            return;
        }
        Machine machine = cluster.anyUp(random);
        if (machine != null) {
            request(machine);
        }
        cluster.world().timeline().after(random.nextLong(PAUSE_NS), this::next);
    }

    private void request(Machine machine) {
        switch (random.nextInt(24)) {
            case 0, 1, 2 -> grant(machine);
            case 3 -> revoke(machine);
            case 4, 5, 6, 7, 8, 9 -> keepAlive(machine);
            case 10, 11, 12 -> bind(machine);
            default -> timeToLive(machine);
        }
    }

    static LeaseService leases(Services services) {
        return services.find(LeaseService.class).orElseThrow();
    }

    private long now() {
        return cluster.world().timeline().nowNs();
    }

    private void grant(Machine machine) {
        long id = ++granted;
        long askedNs = now();
        LeaseGrantRequest request = LeaseGrantRequest.newBuilder()
                .setID(id).setTTL(SHORTEST_S + random.nextInt(SPAN_S)).build();
        caller.call(machine,
                (services, call, reply) -> leases(services).leaseGrant(call, request, reply),
                Caller.Outcome.of((LeaseGrantResponse answer) ->
                        checker.promises(id, askedNs, answer.getTTL()), () -> { }));
    }

    private void revoke(Machine machine) {
        long id = anyId();
        checker.givesUp(id);
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        caller.call(machine,
                (services, call, reply) -> leases(services).leaseRevoke(call, request, reply),
                Caller.Outcome.of((LeaseRevokeResponse answer) -> { }, () -> { }));
    }

    private void bind(Machine machine) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("l" + random.nextInt(3)))
                .setValue(ByteString.copyFromUtf8("lease." + now() + "." + random.nextLong()))
                .setLease(anyId()).build();
        caller.call(machine, (services, call, reply) ->
                services.find(KvService.class).orElseThrow().put(call, request, reply),
                Caller.Outcome.of((PutResponse answer) -> { }, () -> { }));
    }

    private void timeToLive(Machine machine) {
        long id = anyId();
        long promised = checker.promised(id);
        LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        caller.call(machine,
                (services, call, reply) -> leases(services).leaseTimeToLive(call, request, reply),
                Caller.Outcome.of((LeaseTimeToLiveResponse answer) -> checker.ends(id,
                        answer.getGrantedTTL() == 0 ? 0 : answer.getTTL() + 1, promised),
                        () -> { }));
    }

    private void keepAlive(Machine machine) {
        long id = anyId();
        long askedNs = now();
        long promised = checker.promised(id);
        renew(cluster, machine, id, answer -> {
            if (answer.getTTL() > 0) {
                checker.promises(id, askedNs, answer.getTTL());
            } else {
                checker.ends(id, 0, promised);
            }
        });
    }

    /// Sends a renewal, which arrives at once.
    static void renew(
            Cluster cluster, Machine machine, long id, Consumer<LeaseKeepAliveResponse> onAnswer) {
        var renewals = new Renewals(onAnswer);
        try {
            RequestSink<LeaseKeepAliveRequest> requests = leases(cluster.services(machine))
                    .leaseKeepAlive(new SimulatedCall(machine.running().loop()), renewals);
            requests.next(LeaseKeepAliveRequest.newBuilder().setID(id).build());
            requests.halfClosed();
        } catch (KvException atLearner) {
            renewals.fail(atLearner);
        }
    }

    /// Returns the id of a lease: mostly a recent one, sometimes any, sometimes one that does not
    /// exist yet.
    private long anyId() {
        long back = random.nextInt(4) > 0
                ? random.nextLong(FAVOURITES) : random.nextLong(granted + 1);
        return Math.max(1, granted + 1 - back);
    }

    /// Receives the responses to renewals.
    private record Renewals(Consumer<LeaseKeepAliveResponse> onAnswer)
            implements ReplyStream<LeaseKeepAliveResponse> {

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void onReady(Runnable action) {
            // ignored: this stream is always ready
        }

        @Override
        public void next(LeaseKeepAliveResponse message) {
            onAnswer.accept(message);
        }

        @Override
        public void complete() {
            // ignored: the client expects only one response
        }

        @Override
        public void fail(KvException refusal) {
            if (refusal.getMessage().equals(LeaseLoop.NOT_PRIMARY)) {
                throw new AssertionError("a client received an error that the server must retry;"
                        + " clients take it for the loss of the lease");
            }
        }
    }
}
