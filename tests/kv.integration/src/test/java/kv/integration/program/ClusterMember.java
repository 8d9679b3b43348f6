package kv.integration.program;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.MoveLeaderResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;
import kv.integration.wire.Rpc;

/// A cluster member (kvd or etcd) as a process with a temporary data directory. One thread starts
/// and stops it; any thread may send requests.
public final class ClusterMember implements AutoCloseable {

    private final String name;
    private Path program;
    private final Path directory;
    private final URI client;
    private final Rpc rpc;
    private final Map<String, String> environment = new TreeMap<>();
    private final List<Socket> reserved = new ArrayList<>();
    private URI listen;
    private URI peer;
    private List<String> entrance = List.of();
    private Process process;

    /// Creates a member that runs this etcd or kvd, without starting it.
    public ClusterMember(String name, Path program, Path directory) throws IOException {
        this.name = name;
        this.program = program;
        this.directory = directory;
        this.client = reserveUrl();
        this.listen = reserveUrl();
        this.peer = listen;
        this.rpc = new Rpc(client, 30L * Await.PATIENCE);
    }

    /// Creates a kvd member without starting it.
    public static ClusterMember kvd(String name, Path parent) throws IOException {
        return new ClusterMember(name, RunningServer.image().resolve("bin/kvd"),
                parent.resolve(name));
    }

    /// Creates an etcd member without starting it. `-Dkvd.etcd=PATH` selects another etcd than
    /// Debian's.
    public static ClusterMember etcd(String name, Path parent) throws IOException {
        return new ClusterMember(name, RealEtcd.binary(), parent.resolve(name));
    }

    /// Returns a URL with a free port. A socket that is bound and does not listen keeps the system
    /// from giving the port to another process while the member is stopped.
    private URI reserveUrl() throws IOException {
        Socket socket = new Socket();
        reserved.add(socket);
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return URI.create("http://127.0.0.1:" + socket.getLocalPort());
    }

    /// Returns the value of `--initial-cluster` for these members.
    public static String initialCluster(List<ClusterMember> members) {
        return members.stream().map(member -> member.name + "=" + member.peer)
                .collect(Collectors.joining(","));
    }

    /// Makes the member keep so few log entries that new members need a snapshot. Must be called
    /// before the start.
    public ClusterMember withShortLog() {
        environment.put("ETCD_SNAPSHOT_COUNT", "50");
        environment.put("ETCD_SNAPSHOT_CATCHUP_ENTRIES", "10");
        environment.put("ETCD_EXPERIMENTAL_SNAPSHOT_CATCHUP_ENTRIES", "10");
        return this;
    }

    /// Adds variables to the environment of the member. Must be called before the start.
    public ClusterMember withEnvironment(Map<String, String> variables) {
        environment.putAll(variables);
        return this;
    }

    /// Makes the other members reach this one through a simulated network. Must be called before
    /// the start.
    public ClusterMember behind(PeerNetwork network) throws IOException {
        peer = network.door(name, listen);
        return this;
    }

    /// From now on, starts the member through another program. Must be called while the member is
    /// stopped.
    ///
    /// @param command the other program and its arguments. The command of the member is appended;
    ///     the program must replace itself with it (exec)
    public ClusterMember startedThrough(List<String> command) {
        entrance = List.copyOf(command);
        return this;
    }

    /// Gives the member another peer URL, on which it listens from its next start on.
    public void changePeerUrl() throws IOException {
        listen = reserveUrl();
        peer = listen;
    }

    /// From now on, runs this etcd or kvd. Must be called while the member is stopped.
    public void become(Path other) {
        program = other;
    }

    /// From now on, runs kvd with the member's data. Must be called while the member is stopped.
    public void becomeKvd() {
        program = RunningServer.image().resolve("bin/kvd");
    }

    /// Converts the member's data to a data directory of etcd, and from now on runs etcd with it.
    /// Must be called while the member is stopped.
    ///
    /// @param version the version of etcd, such as `3.4`
    public void becomeEtcd(String version) throws IOException {
        Path written = directory.resolveSibling(name + ".new");
        run(program.toString(), "migrate", "--data-dir", directory.toString(),
                "--to-etcd", written.toString(), "--target-version", version);
        loseData();
        Files.move(written, directory);
        program = RealEtcd.binary();
    }

    /// Creates the member's data directory from a database file, which may be damaged. Must be
    /// called before the start.
    public void restore(Path database, String initialCluster) throws IOException {
        run(program.toString(), "snapshot", "restore",
                database.toString(), "--name", name, "--data-dir", directory.toString(),
                "--initial-cluster", initialCluster,
                "--initial-advertise-peer-urls", peer.toString(), "--skip-hash-check");
    }

    /// Runs a command to its end.
    ///
    /// @throws IOException with the output, if the command fails
    public static void run(String... command) throws IOException {
        Process running = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(running.getInputStream().readAllBytes());
        if (running.onExit().join().exitValue() != 0) {
            throw new IOException(output);
        }
    }

    /// Starts the process.
    ///
    /// @param flags additional flags; name, directory and URLs are already set
    public void start(String... flags) throws IOException {
        List<String> command = new ArrayList<>(entrance);
        command.addAll(List.of(program.toString(), "--name", name,
                "--data-dir", directory.toString(),
                "--listen-client-urls", client.toString(),
                "--advertise-client-urls", client.toString(),
                "--listen-peer-urls", listen.toString(),
                "--initial-advertise-peer-urls", peer.toString()));
        command.addAll(List.of(flags));
        var builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()));
        builder.environment().putAll(environment);
        process = builder.start();
    }

    private Path logFile() {
        return directory.resolveSibling(name + ".log");
    }

    /// The last lines of the member's log.
    public String log() throws IOException {
        List<String> lines = Files.readAllLines(logFile());
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
    }

    /// Waits until the member knows a leader.
    public void awaitLeader() throws IOException {
        try {
            Await.until(name + " has a leader", () -> leader() != 0 || !process.isAlive());
        } catch (IOException late) {
            throw new IOException(name + " has no leader; it logged\n" + log(), late);
        }
        if (!process.isAlive()) {
            throw new IOException(name + " has ended; it logged\n" + log());
        }
    }

    /// The member's name in the cluster.
    public String name() {
        return name;
    }

    /// The member's data directory.
    public Path directory() {
        return directory;
    }

    /// The peer URL on which the member listens.
    public URI listen() {
        return listen;
    }

    /// The peer URL that other members use for this one.
    public URI peer() {
        return peer;
    }

    /// The member's client URL.
    public URI client() {
        return client;
    }

    /// A client for this member.
    public Rpc rpc() {
        return rpc;
    }

    /// The member's response to a status request.
    public StatusResponse status() {
        return rpc.unary("etcdserverpb.Maintenance/Status", StatusRequest.getDefaultInstance(),
                StatusResponse.getDefaultInstance());
    }

    /// The member's id.
    public long id() {
        return status().getHeader().getMemberId();
    }

    /// The id of the leader according to this member; 0 if there is none or the member does not
    /// respond.
    public long leader() {
        try {
            return status().getLeader();
        } catch (StatusRuntimeException down) {
            rpc.connectNow();
            return 0;
        }
    }

    /// Whether this member is the leader.
    public boolean leads() {
        try {
            StatusResponse status = status();
            return status.getLeader() == status.getHeader().getMemberId();
        } catch (StatusRuntimeException down) {
            return false;
        }
    }

    /// The sum of a metric over all its labels; 0 if it does not exist.
    public double metric(String metric) throws IOException {
        return metrics().filter(line -> line.matches(metric + "[{ ].*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /// Whether a line of `/metrics` matches a pattern.
    public boolean shows(String pattern) throws IOException {
        return metrics().anyMatch(line -> line.matches(pattern));
    }

    private Stream<String> metrics() throws IOException {
        try (InputStream text = client.resolve("/metrics").toURL().openStream()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8).lines();
        }
    }

    /// Transfers leadership from this member to another.
    public void transferLeadershipTo(ClusterMember other) throws IOException {
        long id = other.id();
        rpc.unary("etcdserverpb.Maintenance/MoveLeader",
                MoveLeaderRequest.newBuilder().setTargetID(id).build(),
                MoveLeaderResponse.getDefaultInstance());
        Await.until(other.name + " leads", other::leads);
    }

    /// Returns the member's hash of all data up to a revision. Waits until the member has reached
    /// that revision.
    public int hashKv(long revision) throws IOException {
        HashKVResponse[] answer = new HashKVResponse[1];
        Await.until(name + " has revision " + revision, () -> {
            try {
                answer[0] = rpc.unary("etcdserverpb.Maintenance/HashKV",
                        HashKVRequest.newBuilder().setRevision(revision).build(),
                        HashKVResponse.getDefaultInstance());
                return true;
            } catch (StatusRuntimeException later) {
                if (later.getStatus().getCode() != Status.Code.OUT_OF_RANGE) {
                    throw later;
                }
                return false;
            }
        });
        return answer[0].getHash();
    }

    /// Kills the process with SIGKILL and waits until it has exited.
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    /// Stops the process with SIGTERM and waits until it has exited.
    public void stop() {
        process.destroy();
        process.onExit().join();
    }

    /// Deletes the data of the stopped member.
    public void loseData() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /// The process id.
    public long pid() {
        return process.pid();
    }

    /// Whether the process is running.
    public boolean runs() {
        return process.isAlive();
    }

    /// Waits until the process exits by itself.
    ///
    /// @return the exit code
    public int awaitEnd() throws IOException {
        Await.until(name + " ends", () -> !process.isAlive());
        return process.exitValue();
    }

    /// Suspends the process with SIGSTOP.
    public void suspend() throws IOException {
        signal("STOP");
    }

    /// Resumes the process.
    public void resume() throws IOException {
        signal("CONT");
    }

    private void signal(String name) throws IOException {
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).start()
                .onExit().join();
    }

    @Override
    public void close() {
        rpc.close();
        if (process != null) {
            kill();
        }
        for (Socket socket : reserved) {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
