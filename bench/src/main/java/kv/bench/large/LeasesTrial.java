package kv.bench.large;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.service.ClientCall;
import kv.api.service.MaintenanceService;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.ResponseForwarder;

/// Measures a cluster with many leases that have one key each. Used by one thread.
record LeasesTrial(Sizes sizes, Contest.Turn turn) {

    private static final int ATTEMPTS = 10;

    void run() throws IOException, InterruptedException {
        try (ServerCluster cluster = ServerCluster.start(turn.binary(), turn.directory())) {
            try (Clients clients =
                    Clients.connect(cluster.leader().endpoint(), Sizes.CONNECTIONS)) {
                new BulkLoad(clients, turn.progress()).leasedKeys(sizes.space(sizes.leases));
            }
            ServerProcess leader = cluster.leader();
            turn.read(Measure.LEASES_RSS, sizes.idleMegabytes(leader));
            turn.read(Measure.LEASES_LEAD,
                    transfer(leader.endpoint(), cluster.endpointsWithout(leader).getFirst()));
            leader.stop();
            long fromNs = System.nanoTime();
            cluster.revive(leader);
            turn.read(Measure.LEASES_RESTART, (System.nanoTime() - fromNs) / 1e9);
        }
    }

    /// Repeats a refused renewal: with a million leases, it may time out at a new etcd leader.
    private static void renewFirstLease(Clients clients) {
        AtomicLong ttl = new AtomicLong();
        for (int attempt = 1; ; attempt++) {
            var responses = new ResponseForwarder<LeaseKeepAliveResponse>(
                    response -> ttl.set(response.getTTL()));
            var requests = clients.leases(0).leaseKeepAlive(ClientCall.unlimited(), responses);
            requests.next(LeaseKeepAliveRequest.newBuilder().setID(1).build());
            requests.halfClosed();
            try {
                responses.end().join();
                break;
            } catch (CompletionException refusal) {
                if (attempt == ATTEMPTS) {
                    throw refusal;
                }
            }
        }
        if (ttl.get() <= 0) {
            throw new IllegalStateException("the first lease was gone before it was renewed");
        }
    }

    /// Transfers leadership.
    ///
    /// @return the seconds until the new leader has renewed a lease
    private static double transfer(String from, String to) throws InterruptedException {
        try (Clients leader = Clients.connect(from, 1); Clients next = Clients.connect(to, 1)) {
            long id = next.caller(0).ask(MaintenanceService.class, MaintenanceService::status,
                    StatusRequest.getDefaultInstance()).getHeader().getMemberId();
            renewFirstLease(next);
            long fromNs = System.nanoTime();
            leader.caller(0).ask(MaintenanceService.class, MaintenanceService::moveLeader,
                    MoveLeaderRequest.newBuilder().setTargetID(id).build());
            renewFirstLease(next);
            return (System.nanoTime() - fromNs) / 1e9;
        }
    }
}
