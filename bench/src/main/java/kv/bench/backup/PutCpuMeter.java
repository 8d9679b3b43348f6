package kv.bench.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;

/// Runs a cluster, sends it batches of puts, and measures the CPU time per put. Used by one thread.
///
/// The two compared clusters get short batches alternately, because the speed of a virtual machine
/// varies more within a minute than the few percent by which the clusters differ.
final class PutCpuMeter implements AutoCloseable {

    private final List<ServerProcess> members;
    private final Clients clients;
    private double startCpuSeconds;
    private long putCount;

    private PutCpuMeter(List<ServerProcess> members, Clients clients) {
        this.members = members;
        this.clients = clients;
    }

    /// Starts three members with TLS, or a single member without TLS if `tls` is empty.
    static PutCpuMeter start(String kvd, Path directory, Optional<BenchCertificates> tls,
            String... flags) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        Consumer<ServerProcess> setup = member -> {
            tls.ifPresent(member::secure);
            member.addFlags(flags);
        };
        if (tls.isEmpty()) {
            ServerProcess member = new ServerProcess(kvd, directory);
            setup.accept(member);
            member.start();
            return new PutCpuMeter(List.of(member),
                    Clients.connect(member.endpoint(), BackupTrial.CONNECTION_COUNT));
        }
        ServerCluster cluster =
                ServerCluster.launch(kvd, directory, ServerCluster.MEMBERS, setup).healthy();
        return new PutCpuMeter(cluster.members(), Clients.connect(
                cluster.endpoints(), BackupTrial.CONNECTION_COUNT, tls.get().clientTls()));
    }

    void put(int count) {
        LoadRun.scatter(clients, Operation.PUT, BackupTrial.KEYS, BackupTrial.CLIENT_COUNT, count);
        putCount += count;
    }

    /// Returns the CPU time per put since the last call, in microseconds. It includes the members'
    /// background work between the batches.
    double takeCpuMicrosPerPut() {
        double seconds = members.stream().mapToDouble(one -> one.costs().cpuSeconds()).sum();
        double micros = (seconds - startCpuSeconds) * 1e6 / putCount;
        startCpuSeconds = seconds;
        putCount = 0;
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
