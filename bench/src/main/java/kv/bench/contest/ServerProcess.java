package kv.bench.contest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kv.bench.process.ProcessCosts;

/// A server process: etcd, or a program with the same flags. Used by one thread.
///
/// It listens on free ports of 127.0.0.1 and logs to a file next to the data directory. Its CPU
/// time and memory come from `/proc`, so a launcher script must replace itself with the server
/// (`exec`).
public final class ServerProcess implements AutoCloseable {

    private static final long POLL_MS = 5;
    /// A long start is polled at this part of its time, because polls take CPU time from it.
    private static final long POLL_SHARE = 50;
    /// Long enough for a new member to receive a store of 100 GB.
    private static final long DEADLINE_S = 3600;
    private static final long QUOTA_BYTES = 64L << 30;
    private static final String SLOW_SYNCS =
            "tests/kv.integration/src/test/resources/kv/integration/sick/slow-syncs.py";
    private static final String JOIN = "--initial-cluster-state=existing";
    private static final Pattern SAFEPOINT_NS = Pattern.compile("Total: (\\d+) ns");

    private final String binary;
    private final Path directory;
    private final String name;
    private final int clientPort = LoopbackPorts.findFree();
    private final List<String> flags = new ArrayList<>();
    private String endpoint = "http://127.0.0.1:" + clientPort;
    private String status = endpoint;
    private String peer = "http://127.0.0.1:" + LoopbackPorts.findFree();
    private Optional<String> relayUrl = Optional.empty();
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(1)).build();
    private List<String> commandPrefix = List.of();
    private Process process;

    /// @param binary the program that starts the server
    /// @param directory an existing directory for data and log
    public ServerProcess(String binary, Path directory) {
        this(binary, directory, "default");
    }

    /// @param name the member's name in a cluster with several members
    public ServerProcess(String binary, Path directory, String name) {
        this.binary = binary;
        this.directory = directory;
        this.name = name;
    }

    /// Makes clients connect with TLS. Health and metrics are served on another port without TLS.
    /// Must be called before the start.
    ///
    /// @param certificate PEM file of the certificate
    /// @param key PEM file of its key
    public void secure(Path certificate, Path key) {
        endpoint = "https://127.0.0.1:" + clientPort;
        status = "http://127.0.0.1:" + LoopbackPorts.findFree();
        flags.addAll(List.of("--cert-file", certificate.toString(), "--key-file", key.toString(),
                "--listen-metrics-urls", status));
    }

    /// Makes clients and other members connect with TLS and show a certificate. Must be called
    /// before the start.
    public void secure(BenchCertificates files) {
        secure(Path.of(files.file("server.crt")), Path.of(files.file("server.key")));
        peer = peer.replace("http:", "https:");
        addFlags("--client-cert-auth", "--trusted-ca-file", files.file("ca.crt"),
                "--peer-client-cert-auth", "--peer-trusted-ca-file", files.file("ca.crt"),
                "--peer-cert-file", files.file("peer.crt"),
                "--peer-key-file", files.file("peer.key"));
    }

    /// Adds flags to those of every server. Must be called before the start.
    public void addFlags(String... more) {
        flags.addAll(List.of(more));
    }

    /// Limits the server to these CPU cores from its next start on.
    ///
    /// @param cores a list in the format of `taskset`
    public void launchOnCores(String cores) {
        commandPrefix = List.of("taskset", "--cpu-list", cores);
    }

    /// Makes each sync of the server take this much longer, from its next start on. Needs `python3`
    /// and Linux 5.19.
    public void delaySyncs(Duration delay) {
        try {
            Path file = Files.writeString(
                    directory.resolve("sync-delay"), Long.toString(delay.toMillis()));
            commandPrefix = List.of("python3",
                    Path.of(System.getProperty("kvd.root", ""), SLOW_SYNCS).toString(),
                    file.toString());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Makes the other members connect to this URL. Must be called before the start.
    public void advertisePeerUrl(String url) {
        relayUrl = Optional.of(url);
    }

    /// Restarts the server, and tells it that the machine has this many processors. Java's own
    /// threads stay few, so that only the server's choices differ.
    public void restartWithProcessors(int count) throws IOException, InterruptedException {
        stop();
        commandPrefix = List.of("env", "GOMAXPROCS=" + count,
                "JDK_JAVA_OPTIONS=-XX:ParallelGCThreads=2 -XX:CICompilerCount=2"
                        + " -XX:ActiveProcessorCount=" + count);
        start();
    }

    /// Starts the server and waits until `/health` reports that it is healthy.
    ///
    /// @return seconds since the start of the process
    public double start() throws IOException, InterruptedException {
        long from = System.nanoTime();
        launch(initialCluster());
        awaitHealth();
        return (System.nanoTime() - from) / 1e9;
    }

    /// The part of `--initial-cluster` that describes this member.
    String initialCluster() {
        return name + "=" + relayUrl.orElse(peer);
    }

    /// Starts the server without waiting.
    ///
    /// @param initialCluster the value of `--initial-cluster` with all members
    void launch(String initialCluster) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                binary,
                "--name", name,
                "--data-dir", dataDirectory().toString(),
                "--listen-client-urls", endpoint,
                "--advertise-client-urls", endpoint,
                "--listen-peer-urls", peer,
                "--initial-advertise-peer-urls", relayUrl.orElse(peer),
                "--initial-cluster", initialCluster,
                "--quota-backend-bytes", Long.toString(QUOTA_BYTES)));
        launch(command);
    }

    /// Starts a proxy in place of a server, and waits until `/health` answers through it.
    ///
    /// @param kind `gateway` or `grpc-proxy`
    public void startProxy(String kind, ServerProcess server)
            throws IOException, InterruptedException {
        String address = "127.0.0.1:" + clientPort;
        List<String> command = new ArrayList<>(List.of(binary, kind, "start",
                "--listen-addr", address, "--endpoints", "127.0.0.1:" + server.clientPort));
        if (kind.equals("grpc-proxy")) {
            // etcd's proxy connects to the address that it advertises.
            command.addAll(List.of("--advertise-client-url", address,
                    "--data-dir", dataDirectory().toString()));
        }
        launch(command);
        awaitHealth();
    }

    private void launch(List<String> command) throws IOException {
        command.addAll(0, commandPrefix);
        command.addAll(flags);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().merge("KVD_JVM_OPTS",
                " -Xlog:async -Xlog:safepoint:file=" + safepoints(), String::concat);
        process = builder
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start();
    }

    /// Waits until `/health` reports that the server is healthy.
    public void awaitHealth() throws InterruptedException {
        long from = System.nanoTime();
        while (!healthy()) {
            long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - from);
            pause(Math.max(POLL_MS, waitedMs / POLL_SHARE));
            if (waitedMs > TimeUnit.SECONDS.toMillis(DEADLINE_S)) {
                throw new IllegalStateException(binary + " does not become healthy: " + log());
            }
        }
    }

    public String endpoint() {
        return endpoint;
    }

    /// Waits for some time. Fails if the server exits meanwhile.
    public void pause(long ms) throws InterruptedException {
        if (process.waitFor(ms, TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException(
                    binary + " ended with code " + process.exitValue() + ": " + log());
        }
    }

    /// Stops the server with SIGTERM.
    ///
    /// @return the duration in seconds
    public double stop() throws InterruptedException {
        long from = System.nanoTime();
        process.destroy();
        if (!process.waitFor(DEADLINE_S, TimeUnit.SECONDS)) {
            throw new IllegalStateException(binary + " does not stop: " + log());
        }
        return (System.nanoTime() - from) / 1e9;
    }

    /// Kills the server with SIGKILL.
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor(DEADLINE_S, TimeUnit.SECONDS);
    }

    /// Sends a signal such as `STOP`, unless the server has ended.
    public void signal(String signal) throws IOException, InterruptedException {
        String command = "kill -" + signal + " " + process.pid();
        if (process.isAlive() && new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
            throw new IOException(command + " has failed");
        }
    }

    /// Deletes the data of a server that has ended. Its next start joins the cluster.
    public void forget() throws IOException {
        Contest.wipe(dataDirectory());
        if (!flags.contains(JOIN)) {
            flags.add(JOIN);
        }
    }

    /// Creates the data of a sole member, before its first start.
    ///
    /// @param command such as `kvd backup restore URL`; the member's flags are appended
    public void restore(String... command) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of("--data-dir", dataDirectory().toString(), "--name", name,
                "--initial-advertise-peer-urls", peer, "--initial-cluster", initialCluster()));
        process = new ProcessBuilder(words).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile())).start();
        if (process.waitFor() != 0) {
            throw new IllegalStateException("the restore has failed: " + log());
        }
    }

    public String name() {
        return name;
    }

    public Path dataDirectory() {
        return directory.resolve("data");
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public String peerUrl() {
        return peer;
    }

    /// CPU time and memory of the process.
    public ProcessCosts costs() {
        return new ProcessCosts(process.pid());
    }

    /// The longest time for which the runtime has stopped all threads, in milliseconds. For Java,
    /// this covers all safepoints since the start, with the time to reach them. Go reports its last
    /// 256 collections.
    public double longestPauseMs() throws IOException, InterruptedException {
        if (!Files.exists(safepoints())) {
            return metric("go_gc_duration_seconds{quantile=\"1\"}").orElseThrow() * 1e3;
        }
        return SAFEPOINT_NS.matcher(Files.readString(safepoints())).results()
                .mapToLong(pause -> Long.parseLong(pause.group(1))).max().orElse(0) / 1e6;
    }

    /// Disk usage of the data directory, as reported by `du`.
    public double diskMegabytes() throws IOException, InterruptedException {
        Process du = new ProcessBuilder("du", "-sk", dataDirectory().toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String answer = new String(du.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        du.waitFor();
        return Long.parseLong(answer.split("\\s")[0]) / 1024.0;
    }

    /// Returns the value of a metric, whose name includes its labels; empty if it does not exist.
    public OptionalDouble metric(String name) throws InterruptedException {
        return metricLines().stream()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1)))
                .findFirst();
    }

    /// The lines of `/metrics` that have a value; empty if the server does not respond.
    public List<String> metricLines() throws InterruptedException {
        return body("/metrics").lines().filter(line -> !line.startsWith("#")).toList();
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
        http.close();
    }

    private Path safepoints() {
        return directory.resolve("safepoints");
    }

    /// The file with the output of all starts of the server.
    public Path log() {
        return directory.resolve("log");
    }

    private boolean healthy() throws InterruptedException {
        return body("/health").contains("\"true\"");
    }

    private String body(String path) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(status + path))
                .timeout(Duration.ofSeconds(5))
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException e) {
            return ""; // not up yet
        }
    }
}
