package kv.bench.large;

import java.io.IOException;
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

    /// Transfers leadership.
    ///
    /// @return the seconds until the new leader has renewed a lease
    private static double transfer(String from, String to) throws InterruptedException {
        try (Clients leader = Clients.connect(from, 1); Clients next = Clients.connect(to, 1)) {
            long id = next.caller(0).ask(MaintenanceService.class, MaintenanceService::status,
                    StatusRequest.getDefaultInstance()).getHeader().getMemberId();
            LeaseRun firstLease = new LeaseRun(next, new LeaseRun.Plan(1, 1, 0, 0, true, 1, 1));
            firstLease.renew();
            long fromNs = System.nanoTime();
            leader.caller(0).ask(MaintenanceService.class, MaintenanceService::moveLeader,
                    MoveLeaderRequest.newBuilder().setTargetID(id).build());
            firstLease.renew();
            return (System.nanoTime() - fromNs) / 1e9;
        }
    }
}
