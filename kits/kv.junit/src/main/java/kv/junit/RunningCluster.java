package kv.junit;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.junit.bridge.ServerHandle;
import kv.junit.bridge.ServerLauncher;

/// The members and files of a cluster, from one start to its end. Any thread.
final class RunningCluster {

    private static final long TIMEOUT_MS = 30_000;
    private static final long POLL_MS = 10;
    /// The smallest `--memory-limit` that kvd accepts.
    private static final long MIN_MEMORY_MB = 128;

    /// Flags that make members faster than kvd's defaults do. A member in a test cannot lose power,
    /// so it need not sync.
    private static final List<String> DEFAULT_FLAGS = List.of("--storage-engine=heap",
            "--heartbeat-interval=50", "--election-timeout=500", "--unsafe-no-fsync=true",
            "--bcrypt-cost=4");

    private final KvdClusterSettings settings;
    private final ServerLauncher servers;
    private final Path directory;
    private final List<KvdMember> members;
    private final List<ClientLink> links = new CopyOnWriteArrayList<>();

    private RunningCluster(KvdClusterSettings settings) throws IOException {
        this.settings = settings;
        servers = ClusterLoader.with(settings.pluginClasses()).newServers();
        directory = Files.createTempDirectory("kvd-cluster");
        URI anyPort = URI.create((settings.tls() ? "https" : "http") + "://127.0.0.1:0");
        members = IntStream.rangeClosed(1, settings.memberCount())
                .mapToObj(number -> new KvdMember(this, "m" + number, anyPort)).toList();
    }

    /// Starts all members, and waits until they serve. After a failure, nothing is left running.
    static RunningCluster start(KvdClusterSettings settings) {
        try {
            var cluster = new RunningCluster(settings);
            try {
                cluster.startMembers();
            } catch (RuntimeException | Error e) {
                LogReport.attach(e, cluster.members);
                cluster.close();
                throw e;
            }
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the cluster's files to java.io.tmpdir", e);
        }
    }

    private void startMembers() {
        if (settings.tls()) {
            servers.createCertificate(certificate().getParent());
        }
        members.forEach(KvdMember::start);
        awaitReady();
        settings.rootPassword().ifPresent(password -> {
            leader().connectedServer().orElseThrow()
                    .enableAuthentication(password, settings.users());
            connectedServers().forEach(ServerHandle::awaitAuthentication);
        });
    }

    List<String> arguments(KvdMember member) {
        List<String> arguments = new ArrayList<>(DEFAULT_FLAGS);
        arguments.addAll(List.of("--name=" + member.name(),
                "--data-dir=" + directory.resolve(member.name()),
                "--listen-client-urls=" + member.clientUrl(),
                "--advertise-client-urls=" + member.clientUrl(),
                "--listen-peer-urls=" + peerUrl(member),
                "--initial-advertise-peer-urls=" + peerUrl(member),
                "--initial-cluster=" + members.stream()
                        .map(each -> each.name() + "=" + peerUrl(each))
                        .collect(Collectors.joining(","))));
        if (settings.tls()) {
            arguments.add("--cert-file=" + certificate());
            arguments.add("--key-file=" + certificate().resolveSibling("key.pem"));
        }
        if (members.size() > 1) {
            // A quarter of the heap is left to the test. Half of a member's limit is heap.
            long heapMb = (Runtime.getRuntime().maxMemory() >> 20) * 3 / 4 / members.size();
            arguments.add("--memory-limit=" + Math.max(MIN_MEMORY_MB, 2 * heapMb) + "m");
        }
        arguments.addAll(settings.arguments());
        return arguments;
    }

    private static String peerUrl(KvdMember member) {
        return "memory://" + member.name();
    }

    ServerLauncher servers() {
        return servers;
    }

    List<KvdMember> members() {
        return members;
    }

    ClientLink newLink() {
        ClientLink link = ClientLink.to(members.stream().map(KvdMember::clientUrl).toList());
        links.add(link);
        return link;
    }

    void endLease(long leaseId) {
        if (!leader().connectedServer().orElseThrow().revoke(leaseId, settings.rootPassword())) {
            throw new IllegalArgumentException(
                    "the lease " + Long.toHexString(leaseId) + " does not exist");
        }
    }

    Path certificate() {
        if (!settings.tls()) {
            throw new IllegalStateException("the cluster has no TLS: call tls() on its builder");
        }
        return directory.resolve("tls").resolve("cert.pem");
    }

    private List<ServerHandle> connectedServers() {
        return members.stream().flatMap(member -> member.connectedServer().stream()).toList();
    }

    private boolean hasMajority() {
        return connectedServers().size() > members.size() / 2;
    }

    /// Waits until the members that can reach each other serve clients, if they are a majority.
    void awaitReady() {
        if (hasMajority()) {
            for (ServerHandle server : connectedServers()) {
                await(server.ready());
            }
        }
    }

    /// An interrupt does not end the wait, and is kept.
    private static void await(CompletableFuture<Void> ready) {
        try {
            ready.copy().orTimeout(TIMEOUT_MS, MILLISECONDS).join();
        } catch (CompletionException e) {
            throw new IllegalStateException(ready.isCompletedExceptionally()
                    ? "a member has failed to start"
                    : "a member is not ready after " + TIMEOUT_MS + " ms", e.getCause());
        }
    }

    /// Waits until exactly one connected member considers itself the leader. A former leader may
    /// not have heard of its successor yet.
    KvdMember leader() {
        for (long waitedMs = 0; waitedMs < TIMEOUT_MS && hasMajority(); waitedMs += POLL_MS) {
            List<KvdMember> leaders =
                    members.stream().filter(RunningCluster::isConnectedLeader).toList();
            if (leaders.size() == 1) {
                return leaders.getFirst();
            }
            await(new CompletableFuture<Void>().completeOnTimeout(null, POLL_MS, MILLISECONDS));
        }
        var failure = new IllegalStateException(hasMajority()
                ? "no leader has been elected in " + TIMEOUT_MS + " ms"
                : "there can be no leader without a majority: restart or rejoin a member");
        LogReport.attach(failure, members);
        throw failure;
    }

    private static boolean isConnectedLeader(KvdMember member) {
        return member.connectedServer().filter(ServerHandle::isLeader).isPresent();
    }

    /// Runs an action. If it throws, attaches the members' logs to the exception.
    void runWithLogsOnFailure(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LogReport.attach(e, members);
            throw e;
        }
    }

    /// Stops the members and deletes their files. The leader stops last, so that it does not
    /// transfer its leadership.
    void close() {
        links.forEach(ClientLink::close);
        members.stream().filter(member -> !isConnectedLeader(member)).toList()
                .forEach(KvdMember::stop);
        members.forEach(KvdMember::stop);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + directory, e);
        }
    }
}
