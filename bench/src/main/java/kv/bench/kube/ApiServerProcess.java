package kv.bench.kube;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.LoopbackPorts;

/// Runs kube-apiserver on a free port of 127.0.0.1, and sends it HTTP requests as its only user.
/// Thread-safe.
public final class ApiServerProcess implements AutoCloseable {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final long POLL_MS = 200;

    private final int port = LoopbackPorts.findFree();
    private final String token = HexFormat.of().formatHex(SecureRandom.getSeed(16));
    private final Path log;
    private final HttpClient http;
    /// The HTTP client for watches, which use a separate connection as in a real Kubernetes
    /// cluster.
    private final HttpClient watchClient;
    private final Process process;

    /// Starts kube-apiserver, without waiting until it is ready.
    ///
    /// @param directory an existing directory for the server's log and token file
    /// @param endpoints the client addresses of the members
    public ApiServerProcess(Path binary, Path directory, BenchCertificates files,
            List<String> endpoints) throws IOException {
        log = directory.resolve("log");
        http = client(files);
        watchClient = client(files);
        Path tokens = Files.writeString(
                directory.resolve("tokens"), token + ",bench,bench,system:masters\n");
        process = new ProcessBuilder(binary.toString(),
                "--etcd-servers=" + String.join(",", endpoints),
                "--etcd-cafile=" + files.file("ca.crt"),
                "--etcd-certfile=" + files.file("client.crt"),
                "--etcd-keyfile=" + files.file("client.key"),
                "--etcd-compaction-interval=30s",
                "--bind-address=127.0.0.1", "--secure-port=" + port,
                // Only without the reconciler may the advertised address be a loopback address.
                "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
                "--tls-cert-file=" + files.file("server.crt"),
                "--tls-private-key-file=" + files.file("server.key"),
                "--token-auth-file=" + tokens, "--anonymous-auth=false",
                "--authorization-mode=AlwaysAllow",
                "--service-account-issuer=https://127.0.0.1:" + port,
                "--service-account-key-file=" + files.file("server.crt"),
                "--service-account-signing-key-file=" + files.file("server.key"),
                "--service-cluster-ip-range=10.96.0.0/24",
                // All writes share one connection, also while they stall.
                "--http2-max-streams-per-connection=4000")
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    /// Creates an HTTP client that runs callbacks on its selector thread, to leave more CPU time to
    /// the servers.
    private static HttpClient client(BenchCertificates files) throws IOException {
        return HttpClient.newBuilder().sslContext(files.newContext()).executor(Runnable::run)
                .build();
    }

    /// Waits until the server is ready and has its default namespace.
    public void awaitReady() throws InterruptedException {
        long end = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!respondsOk("/readyz") || !respondsOk("/api/v1/namespaces/default")) {
            if (process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                throw new IllegalStateException("kube-apiserver does not become ready: " + log);
            }
        }
    }

    private boolean respondsOk(String path) {
        return send("GET", path, "")
                .handle((response, failure) -> failure == null && response.statusCode() == 200)
                .join();
    }

    CompletableFuture<HttpResponse<String>> send(String method, String path, String json) {
        return http.sendAsync(request(path).timeout(REQUEST_TIMEOUT)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /// Starts a request with an endless streaming response, such as a watch.
    <T> CompletableFuture<HttpResponse<T>> openStream(String path,
            HttpResponse.BodyHandler<T> body) {
        return watchClient.sendAsync(request(path).build(), body);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path))
                .header("Authorization", "Bearer " + token);
    }

    @Override
    public void close() {
        http.shutdownNow();
        watchClient.shutdownNow();
        process.destroyForcibly().onExit().join();
    }
}
