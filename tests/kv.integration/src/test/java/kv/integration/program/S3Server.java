package kv.integration.program;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// SeaweedFS as an S3 server on loopback, with one bucket and one pair of keys. Tests that use it
/// have the tag `s3`.
public final class S3Server implements AutoCloseable {

    /// The name of the bucket.
    public static final String BUCKET = "backups";
    private static final String ACCESS_KEY = "test-access-key";
    private static final String SECRET_KEY = "test-secret-key";

    private final List<Socket> reserved = new ArrayList<>();
    private final int port = reservePort();
    private final int filerPort = reservePort();
    private final Path log;
    private final Process process;

    /// Starts the server without waiting for it.
    ///
    /// @param directory is created for its files
    public S3Server(Path directory) throws IOException {
        Path weed = ExternalProgram.require("weed", "seaweedfs, which Debian lacks: conda-forge");
        log = Files.createDirectories(directory).resolve("log");
        Files.writeString(directory.resolve("s3.json"), """
                {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
                  "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                """.formatted(ACCESS_KEY, SECRET_KEY));
        List<String> command = new ArrayList<>(List.of(weed.toString(), "server", "-dir=.",
                "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false",
                "-master.peers=none", "-master.volumeSizeLimitMB=64", "-volume.max=32",
                "-volume.minFreeSpace=0", "-filer.port=" + filerPort,
                "-filer.localSocket=filer.sock", "-s3", "-s3.port=" + port, "-s3.config=s3.json",
                "-s3.localSocket=s3.sock", "-s3.port.iceberg=0"));
        for (String flag : List.of("master.port", "master.port.grpc", "volume.port",
                "volume.port.grpc", "filer.port.grpc", "s3.port.grpc")) {
            command.add("-" + flag + "=" + reservePort());
        }
        var builder = new ProcessBuilder(command).directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(log.toFile());
        // It would read settings and credentials from variables and from the home directory.
        builder.environment().clear();
        builder.environment().putAll(Map.of("HOME", directory.toString(),
                "TMPDIR", directory.toString(), "AWS_EC2_METADATA_DISABLED", "true"));
        process = builder.start();
    }

    /// A socket that is bound and does not listen keeps the port from other processes.
    private int reservePort() throws IOException {
        Socket socket = new Socket();
        reserved.add(socket);
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return socket.getLocalPort();
    }

    /// Waits until the bucket exists and stores objects.
    public void awaitBucket() throws IOException {
        URI probe = URI.create("http://127.0.0.1:" + filerPort + "/buckets/" + BUCKET + "/probe");
        try (HttpClient http = HttpClient.newHttpClient()) {
            Await.until("SeaweedFS stores objects", () -> !process.isAlive()
                    || succeeds(http, HttpRequest.newBuilder(endpoint().resolve("/status")))
                    && succeeds(http, HttpRequest.newBuilder(probe)
                            .PUT(HttpRequest.BodyPublishers.ofString("probe"))));
        }
        if (!process.isAlive()) {
            throw new IOException("SeaweedFS has ended; it logged\n" + Files.readString(log));
        }
    }

    private static boolean succeeds(HttpClient http, HttpRequest.Builder request) {
        return http.sendAsync(request.timeout(Duration.ofSeconds(10)).build(),
                        HttpResponse.BodyHandlers.discarding())
                .handle((response, failure) -> failure == null && response.statusCode() < 300)
                .join();
    }

    /// The URL of the S3 API.
    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /// The variables with which a client uses this server and asks no other host.
    public Map<String, String> environment() {
        return Map.of("AWS_ENDPOINT_URL", endpoint().toString(),
                "AWS_ENDPOINT_URL_S3", endpoint().toString(), "AWS_REGION", "us-east-1",
                "AWS_ACCESS_KEY_ID", ACCESS_KEY, "AWS_SECRET_ACCESS_KEY", SECRET_KEY,
                "AWS_EC2_METADATA_DISABLED", "true");
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        for (Socket socket : reserved) {
            // It has a Unix socket for each gRPC port, in a place that no flag changes.
            for (String part : List.of("master", "volume", "filer", "s3")) {
                Files.deleteIfExists(Path.of("/tmp",
                        "seaweedfs-" + part + "-grpc-" + socket.getLocalPort() + ".sock"));
            }
            socket.close();
        }
    }
}
