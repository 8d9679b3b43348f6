package kv.harness;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import kv.api.pb.etcdserverpb.HashKVRequest;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.MoveLeaderResponse;
import kv.api.pb.etcdserverpb.StatusRequest;
import kv.api.pb.etcdserverpb.StatusResponse;

/// A member of kvd or etcd that runs as a separate process, and keeps its data directory and ports
/// across restarts. One thread starts and stops the member; any thread may send requests.
///
/// Changes to its program, flags or variables take effect at its next start.
public final class ProcessMember implements AutoCloseable {

    private final String name;
    private final Path directory;
    private final Path log;
    private final ReservedPorts ports = new ReservedPorts();
    private final List<Object> flags = new ArrayList<>();
    private Supplier<String> initialCluster = this::initialClusterEntry;
    private UnaryOperator<ExternalCommand> launcher = UnaryOperator.identity();
    private ServerProgram program;
    private Urls urls;
    private PemCertificate certificate;
    private volatile RpcClient rpc;
    private volatile RunningProcess process;

    /// @param peer the peer URL that other members use; usually the same as `listen`
    private record Urls(URI client, URI listen, URI peer) {
    }

    private ProcessMember(String name, ServerProgram program, Path directory, Path log)
            throws IOException {
        this.name = name;
        this.program = program;
        this.directory = directory;
        this.log = log;
        URI peer = ports.reserveUrl();
        this.urls = new Urls(ports.reserveUrl(), peer, peer);
    }

    /// Creates a member of a cluster. Its data directory and log are in `folder`, under its name.
    ProcessMember(String name, ServerProgram program, Path folder, Supplier<String> initialCluster)
            throws IOException {
        this(name, program, folder.resolve(name), folder.resolve(name + ".log"));
        this.initialCluster = initialCluster;
    }

    /// A kvd that is the only member of its cluster, not yet started.
    ///
    /// @param directory the data directory, which a later member may use again
    public static ProcessMember kvd(Path directory) throws IOException {
        return of(ServerProgram.KVD, directory);
    }

    /// As [#kvd(Path)], with [ServerProgram#etcd()].
    public static ProcessMember etcd(Path directory) throws IOException {
        return of(ServerProgram.etcd(), directory);
    }

    /// As [#kvd(Path)], with any program.
    public static ProcessMember of(ServerProgram program, Path directory) throws IOException {
        return new ProcessMember("default", program, directory, ExternalCommand.temporaryLog());
    }

    /// Adds flags for all starts.
    public ProcessMember with(Object... more) {
        flags.addAll(List.of(more));
        return this;
    }

    /// Sets a function that changes the command of each start, for example to set environment
    /// variables. It replaces an earlier function. A wrapper program must replace itself with the
    /// member (`exec`).
    public ProcessMember launchedBy(UnaryOperator<ExternalCommand> change) {
        launcher = change;
        return this;
    }

    /// Turns TLS on for clients and peers. Peers must have the same certificate.
    public ProcessMember withTls(PemCertificate own) {
        urls = new Urls(secure(urls.client), secure(urls.listen), secure(urls.peer));
        certificate = own;
        return with("--cert-file", own.file(), "--key-file", own.keyFile(),
                "--peer-cert-file", own.file(), "--peer-key-file", own.keyFile(),
                "--peer-trusted-ca-file", own.file());
    }

    private static URI secure(URI url) {
        return URI.create("https://" + url.getAuthority());
    }

    /// Advertises another peer URL to the other members. The URL must lead to [#peerListenUrl()].
    public void advertise(URI peer) {
        urls = new Urls(urls.client, urls.listen, peer);
    }

    /// Gives the member a new peer port.
    public void changePeerUrl() throws IOException {
        URI peer = ports.reserveUrl();
        urls = new Urls(urls.client, peer, peer);
    }

    /// Makes later starts run another program on the same data directory.
    public void switchProgram(ServerProgram other) {
        program = other;
    }

    /// Converts the data directory of a stopped kvd to etcd's format, in place or by way of another
    /// directory. Later starts run the given etcd.
    public void migrateTo(ServerProgram etcd, boolean inPlace) throws IOException {
        Path written = directory.resolveSibling(name + ".new");
        ExternalCommand.of(program.path(), "migrate", "--data-dir", directory, "--target-version",
                etcd.minorVersion()).succeed(inPlace ? "--in-place" : "--to-etcd=" + written);
        if (!inPlace) {
            deleteData();
            Files.move(written, directory);
        }
        switchProgram(etcd);
    }

    /// Creates the data directory from a snapshot, with its revision and its key history.
    public ProcessMember restore(Path snapshot, Object... options) throws IOException {
        return restoreWith(snapshot, program.isKvd() ? List.of("--bump-revision=0") : List.of(),
                List.of(options));
    }

    /// Creates the data directory from a snapshot, with only these options.
    public ProcessMember restoreWith(Path snapshot, Object... options) throws IOException {
        program.restoreCommand().with(snapshot, identityFlags()).succeed(options);
        return this;
    }

    /// Deletes the data directory of the stopped member.
    public void deleteData() throws IOException {
        ExternalCommand.of("rm", "-r", directory).succeed();
    }

    /// The flags with this member's name, data directory, initial cluster and peer URL. Both a
    /// start and a restore take them.
    public List<String> identityFlags() {
        return ExternalCommand.words("--name", name, "--data-dir", directory,
                "--initial-cluster", initialCluster.get(),
                "--initial-advertise-peer-urls", urls.peer);
    }

    /// The command line that starts this member. Flags that the caller appends have precedence.
    public ExternalCommand command() {
        return launcher.apply(ExternalCommand.of(program.path(), identityFlags(),
                "--listen-client-urls", urls.client, "--advertise-client-urls", urls.client,
                "--listen-peer-urls", urls.listen, flags));
    }

    /// Starts the member without waiting for it.
    ///
    /// @param more extra flags for this start only
    public ProcessMember launch(Object... more) throws IOException {
        process = command().with(more).startLoggingTo(log);
        return this;
    }

    /// Starts the member and waits until it serves clients. If that fails, it is killed.
    public ProcessMember start(Object... more) throws IOException {
        launch(more);
        try {
            awaitReady();
        } catch (IOException e) {
            kill();
            throw e;
        }
        return this;
    }

    /// Runs the member until its process exits, and closes it. For starts that should be refused.
    public CommandResult runUntilExit(Object... more) throws IOException {
        try (ProcessMember _ = this) {
            return command().run(more);
        }
    }

    /// Waits until the member serves clients and, after a restart, [#rpc()] has reconnected.
    public void awaitReady() throws IOException {
        process.awaitReady();
        if (rpc != null) {
            process.await("the client of " + name + " is connected", rpc::connectNow);
        }
    }

    /// Waits until the member knows a leader.
    public void awaitLeader() throws IOException {
        process.await(name + " has a leader", () -> leaderId() != 0);
    }

    /// The process of the last start.
    public RunningProcess process() {
        return process;
    }

    /// Whether the member was started and has not ended.
    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    /// Stops the member with SIGTERM, and returns the exit code.
    public int stop() {
        return process.stop();
    }

    /// Kills the member with SIGKILL, if it runs.
    public void kill() {
        if (isRunning()) {
            process.kill();
        }
    }

    /// What the member has logged since its last start.
    public String log() {
        return process == null ? "" : process.log();
    }

    public String name() {
        return name;
    }

    public ServerProgram program() {
        return program;
    }

    /// The data directory.
    public Path directory() {
        return directory;
    }

    /// The client URL. If a test overrides it by a flag, use [RunningProcess#listeners(String)].
    public URI clientUrl() {
        return urls.client;
    }

    /// The peer URL that other members use.
    public URI peerUrl() {
        return urls.peer;
    }

    /// The peer URL on which the member listens.
    public URI peerListenUrl() {
        return urls.listen;
    }

    /// The URL of the console, if the member was started with one.
    public URI consoleUrl() throws IOException {
        return process.listeners("console").getFirst();
    }

    /// The member's part of `--initial-cluster`.
    String initialClusterEntry() {
        return name + "=" + urls.peer;
    }

    /// etcdctl as a client of this member.
    public ExternalCommand etcdctl() {
        return ServerProgram.etcdctl(urls.client);
    }

    /// A gRPC client of this member, which is closed with it.
    public synchronized RpcClient rpc() {
        if (rpc == null) {
            rpc = certificate == null
                    ? new RpcClient(urls.client) : RpcClient.secure(urls.client, certificate);
        }
        return rpc;
    }

    public StatusResponse status() {
        return rpc().unary("etcdserverpb.Maintenance/Status", StatusRequest.getDefaultInstance(),
                StatusResponse.getDefaultInstance());
    }

    public long id() {
        return status().getHeader().getMemberId();
    }

    /// The revision that the member has reached.
    public long revision() {
        return status().getHeader().getRevision();
    }

    /// The id of the leader according to this member; 0 if there is none or the member does not
    /// respond.
    public long leaderId() {
        try {
            return status().getLeader();
        } catch (StatusRuntimeException down) {
            rpc().connectNow();
            return 0;
        }
    }

    /// Whether this member responds and is the leader.
    public boolean isLeader() {
        try {
            StatusResponse status = status();
            return status.getLeader() == status.getHeader().getMemberId();
        } catch (StatusRuntimeException down) {
            return false;
        }
    }

    /// Makes another member the leader in place of this one.
    public void transferLeadershipTo(ProcessMember other) throws IOException {
        rpc().unary("etcdserverpb.Maintenance/MoveLeader",
                MoveLeaderRequest.newBuilder().setTargetID(other.id()).build(),
                MoveLeaderResponse.getDefaultInstance());
        Await.until(other.name + " leads", other::isLeader);
    }

    /// Waits until the member has reached a revision, and returns its hash of the data up to it.
    public int hashKv(long revision) throws IOException {
        List<HashKVResponse> answers = new ArrayList<>();
        Await.until(name + " has revision " + revision, () -> {
            try {
                return answers.add(rpc().unary("etcdserverpb.Maintenance/HashKV",
                        HashKVRequest.newBuilder().setRevision(revision).build(),
                        HashKVResponse.getDefaultInstance()));
            } catch (StatusRuntimeException later) {
                if (later.getStatus().getCode() != Status.Code.OUT_OF_RANGE) {
                    throw later;
                }
                return false;
            }
        });
        return answers.getFirst().getHash();
    }

    /// Fetches the text of the member's `/metrics` page.
    public String metrics() throws IOException {
        try (InputStream page = urls.client.resolve("/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// The sum of a metric over all its labels; 0 if it does not exist.
    public double metric(String metric) throws IOException {
        return metrics().lines().filter(line -> line.matches(metric + "[{ ].*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /// Stops the member with SIGTERM, if it runs, and releases its ports.
    @Override
    public void close() {
        if (rpc != null) {
            rpc.close();
        }
        if (isRunning()) {
            stop();
        }
        ports.close();
    }
}
