package kv.bench.large;

import java.io.IOException;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.service.MaintenanceService;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.lease.LeaseRun;
import kv.bench.load.Clients;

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
    private static void renewFirstLease(Clients clients) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                new LeaseRun(clients, new LeaseRun.Plan(1, 1, 0, 0, true, 1, 1)).renew();
                return;
            } catch (KvException refusal) {
                if (attempt == ATTEMPTS) {
                    throw refusal;
                }
            }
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
