package kv.bench.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import kv.bench.contest.Certificates;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;

/// Runs a cluster, sends it batches of puts, and measures the CPU time per put. Used by one thread.
///
/// The two compared clusters get short batches alternately, because the speed of a virtual machine
/// varies more within a minute than the few percent by which the clusters differ.
final class PutCost implements AutoCloseable {

    private final List<ServerProcess> members;
    private final Clients clients;
    private double startSeconds;
    private long puts;

    private PutCost(List<ServerProcess> members, Clients clients) {
        this.members = members;
        this.clients = clients;
    }

    /// Starts three members with TLS, or a single member without TLS if `tls` is empty.
    static PutCost start(String kvd, Path directory, Optional<Certificates> tls, String... flags)
            throws IOException, InterruptedException {
        Files.createDirectories(directory);
        Consumer<ServerProcess> setup = member -> {
            tls.ifPresent(member::secure);
            member.addFlags(flags);
        };
        if (tls.isEmpty()) {
            ServerProcess member = new ServerProcess(kvd, directory);
            setup.accept(member);
            member.start();
            return new PutCost(List.of(member),
                    Clients.connect(member.endpoint(), BackupTrial.CONNECTIONS));
        }
        ServerCluster cluster =
                ServerCluster.launch(kvd, directory, ServerCluster.MEMBERS, setup).healthy();
        return new PutCost(cluster.members(),
                Clients.connect(cluster.endpoints(), BackupTrial.CONNECTIONS, tls.get().client()));
    }

    void put(int count) {
        LoadRun.scatter(clients, Operation.PUT, BackupTrial.KEYS, BackupTrial.CLIENTS, count);
        puts += count;
    }

    /// Returns the CPU time per put since the last call, in microseconds. It includes the members'
    /// background work between the batches.
    double takeMicros() {
        double seconds = members.stream().mapToDouble(one -> one.costs().cpuSeconds()).sum();
        double micros = (seconds - startSeconds) * 1e6 / puts;
        startSeconds = seconds;
        puts = 0;
        return micros;
    }

    List<ServerProcess> members() {
        return members;
    }

    @Override
    public void close() {
        clients.close();
        members.forEach(ServerProcess::close);
    }
}
