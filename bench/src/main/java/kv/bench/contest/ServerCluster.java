package kv.bench.contest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The members of a cluster on this machine. Used by one thread.
public final class ServerCluster implements AutoCloseable {

    /// The usual number of members.
    public static final int MEMBERS = 3;

    private static final long POLL_MS = 5;

    private final List<ServerProcess> members = new ArrayList<>();

    private ServerCluster() {
    }

    /// Starts all members and waits until each is healthy.
    public static ServerCluster start(String binary, Path directory)
            throws IOException, InterruptedException {
        return launch(binary, directory, MEMBERS, member -> { }).healthy();
    }

    /// Starts all members without waiting.
    ///
    /// @param setup gives each member its flags
    public static ServerCluster launch(String binary, Path directory, int count,
            Consumer<ServerProcess> setup) throws IOException {
        return launch(Collections.nCopies(count, binary), directory, setup);
    }

    /// Starts one member with each of these programs, without waiting.
    public static ServerCluster launch(List<String> binaries, Path directory,
            Consumer<ServerProcess> setup) throws IOException {
        ServerCluster cluster = new ServerCluster();
        for (int i = 0; i < binaries.size(); i++) {
            String name = "m" + i;
            cluster.members.add(new ServerProcess(
                    binaries.get(i), Files.createDirectories(directory.resolve(name)), name));
        }
        cluster.members.forEach(setup);
        try {
            for (ServerProcess member : cluster.members) {
                member.launch(cluster.initialCluster());
            }
            return cluster;
        } catch (IOException failure) {
            cluster.close();
            throw failure;
        }
    }

    /// Waits until each member is healthy. Ends them all if one fails.
    public ServerCluster healthy() throws InterruptedException {
        try {
            for (ServerProcess member : members) {
                member.awaitHealth();
            }
            return this;
        } catch (InterruptedException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /// Waits for some time. Fails if a member has exited.
    public void pause(Duration time) throws InterruptedException {
        for (ServerProcess member : members) {
            member.pause(time.toMillis() / members.size());
        }
    }

    /// Resident memory of the largest member.
    public double largestMegabytes() {
        return members.stream().mapToDouble(member -> member.costs().rssMegabytes()).max()
                .orElseThrow();
    }

    /// Disk usage of the largest member.
    public double largestDiskMegabytes() throws IOException, InterruptedException {
        double largest = 0;
        for (ServerProcess member : members) {
            largest = Math.max(largest, member.diskMegabytes());
        }
        return largest;
    }

    /// Keeps all members from running, with SIGSTOP.
    public void suspend() throws IOException, InterruptedException {
        for (ServerProcess member : members) {
            member.signal("STOP");
        }
    }

    /// Lets suspended members run again, and waits until each is healthy.
    public void resume() throws IOException, InterruptedException {
        for (ServerProcess member : members) {
            member.signal("CONT");
        }
        healthy();
    }

    private String initialCluster() {
        return members.stream().map(ServerProcess::initialCluster)
                .collect(Collectors.joining(","));
    }

    /// Waits for a leader and returns it.
    public ServerProcess leader() throws InterruptedException {
        while (true) {
            for (ServerProcess member : members) {
                if (member.metric("etcd_server_is_leader").orElse(0) == 1) {
                    return member;
                }
            }
            members.getFirst().pause(POLL_MS);
        }
    }

    /// The highest value of a metric at any member; 0 if no member reports the metric.
    public double highestMetric(String name) throws InterruptedException {
        double highest = 0;
        for (ServerProcess member : members) {
            highest = Math.max(highest, member.metric(name).orElse(0));
        }
        return highest;
    }

    /// All members.
    public List<ServerProcess> members() {
        return List.copyOf(members);
    }

    /// The client addresses of all other members.
    public List<String> endpointsWithout(ServerProcess member) {
        return members.stream().filter(other -> other != member)
                .map(ServerProcess::endpoint).toList();
    }

    /// The client addresses of all members.
    public List<String> endpoints() {
        return members.stream().map(ServerProcess::endpoint).toList();
    }

    /// Restarts a stopped or killed member and waits until it is healthy.
    public void revive(ServerProcess member) throws IOException, InterruptedException {
        member.launch(initialCluster());
        member.awaitHealth();
    }

    /// CPU time of all members together, in seconds.
    public double cpuSeconds() {
        return members.stream().mapToDouble(member -> member.costs().cpuSeconds()).sum();
    }

    @Override
    public void close() {
        members.forEach(ServerProcess::close);
    }
}
