package kv.bench.large;

import java.io.IOException;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadResult;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;

/// Measures servers with millions of keys. Used by one thread.
record KeysTrial(Sizes sizes, Contest.Turn turn) {

    private static final int MILLION = 1_000_000;
    private static final int REQUESTS = 400_000;
    private static final int CLIENTS = 100;

    /// Measures the memory of an idle server, and its restart.
    void memoryAndRestart() throws IOException, InterruptedException {
        try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
            server.start();
            double cpu = server.costs().cpuSeconds();
            load(server, sizes.space(sizes.keys)).close();
            turn.read(Measure.KEYS_LOAD_CPU,
                    (server.costs().cpuSeconds() - cpu) * 1e6 / sizes.keys);
            turn.read(Measure.KEYS_RSS, sizes.idleMegabytes(server));
            turn.read(Measure.KEYS_STOP, server.stop());
            turn.read(Measure.KEYS_RESTART, server.start());
            Sizes.killAfterPuts(server, sizes.space(sizes.keys));
            turn.read(Measure.KEYS_RESTART_KILLED, server.start());
        }
    }

    /// Measures the longest pause while keys are loaded and then overwritten.
    void pauses() throws IOException, InterruptedException {
        KeySpace space = sizes.space(2 * sizes.keys);
        try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
            server.start();
            try (Clients clients = load(server, space)) {
                LoadResult puts = sizes.puts(clients, space);
                turn.read(Measure.DOUBLED_PAUSE, server.longestPauseMs());
                turn.read(Measure.DOUBLED_PUT_P99, puts.millisAt(99));
                turn.read(Measure.DOUBLED_PUT_LONGEST, puts.millisAt(100));
            }
        }
    }

    /// Counts the changes of the leader while keys are loaded into a cluster.
    void leaderChanges() throws IOException, InterruptedException {
        try (ServerCluster cluster = ServerCluster.start(turn.binary(), turn.directory())) {
            ServerProcess leader = cluster.leader();
            double before = leadersSeen(leader);
            load(leader, sizes.space(2 * sizes.keys)).close();
            turn.read(Measure.LOADED_LEADER_CHANGES, leadersSeen(leader) - before);
            double longestMs = 0;
            for (ServerProcess member : cluster.members()) {
                longestMs = Math.max(longestMs, member.longestPauseMs());
            }
            turn.read(Measure.LOADED_CLUSTER_PAUSE, longestMs);
        }
    }

    /// Measures the CPU time of single puts and gets among a million keys.
    void requests() throws IOException, InterruptedException {
        KeySpace space = sizes.space(MILLION);
        try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
            server.start();
            try (Clients clients = load(server, space)) {
                turn.read(Measure.MILLION_PUT_CPU, micros(server, clients, Operation.PUT, space));
                turn.read(Measure.MILLION_GET_CPU, micros(server, clients, Operation.GET, space));
            }
        }
    }

    /// The server's CPU time for a request, in microseconds, after as many others for warm-up.
    private static double micros(
            ServerProcess server, Clients clients, Operation operation, KeySpace space) {
        LoadRun.scatter(clients, operation, space, CLIENTS, REQUESTS);
        double cpu = server.costs().cpuSeconds();
        LoadRun.scatter(clients, operation, space, CLIENTS, REQUESTS);
        return (server.costs().cpuSeconds() - cpu) * 1e6 / REQUESTS;
    }

    private static double leadersSeen(ServerProcess member) throws InterruptedException {
        return member.metric("etcd_server_leader_changes_seen_total").orElseThrow();
    }

    /// Loads the keys, and returns the connections.
    private Clients load(ServerProcess server, KeySpace space) {
        Clients clients = Clients.connect(server.endpoint(), Sizes.CONNECTIONS);
        new BulkLoad(clients, turn.progress()).keys(space);
        return clients;
    }
}
