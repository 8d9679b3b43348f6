package kv.integration.program;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kv.harness.ExternalCommand;
import kv.harness.ExternalProgram;
import kv.harness.ReservedPorts;
import kv.harness.RunningProcess;

/// SeaweedFS as an S3 server on one address, with one bucket and one pair of keys. Tests that use
/// it have the tag `s3`.
public final class S3Server implements AutoCloseable {

    /// The name of the bucket.
    public static final String BUCKET = "backups";
    private static final String ACCESS_KEY = "test-access-key";
    private static final String SECRET_KEY = "test-secret-key";

    private final ReservedPorts ports = new ReservedPorts();
    private final int port = ports.reserve();
    private final int filerPort = ports.reserve();
    private final String address;
    private final RunningProcess process;

    /// Starts the server on loopback, without waiting for it.
    ///
    /// @param directory the directory to create for the server's files
    public S3Server(Path directory) throws IOException {
        this(directory, "127.0.0.1");
    }

    /// Starts the server on an address of a test's [IsolatedNetwork].
    public S3Server(Path directory, String address) throws IOException {
        this.address = address;
        Path weed = ExternalProgram.require("weed", "seaweedfs, which Debian lacks: conda-forge");
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("s3.json"), """
                {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
                  "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                """.formatted(ACCESS_KEY, SECRET_KEY));
        ExternalCommand command = ExternalCommand.of(weed, "server", "-dir=.",
                "-ip=" + address, "-ip.bind=" + address, "-master.telemetry=false",
                "-master.peers=none", "-master.volumeSizeLimitMB=64", "-volume.max=32",
                "-volume.minFreeSpace=0", "-filer.port=" + filerPort,
                "-filer.localSocket=filer.sock", "-s3", "-s3.port=" + port, "-s3.config=s3.json",
                "-s3.localSocket=s3.sock", "-s3.port.iceberg=0");
        for (String flag : List.of("master.port", "master.port.grpc", "volume.port",
                "volume.port.grpc", "filer.port.grpc", "s3.port.grpc")) {
            command = command.with("-" + flag + "=" + ports.reserve());
        }
        // Clear the environment and `HOME`, from which SeaweedFS would read settings and
        // credentials.
        process = command.inDirectory(directory).withoutEnv(".*").withEnv("HOME", directory)
                .withEnv("TMPDIR", directory).withEnv("AWS_EC2_METADATA_DISABLED", true).start();
    }

    /// Waits until the bucket exists and stores objects.
    public void awaitBucket() throws IOException {
        URI probe =
                URI.create("http://" + address + ":" + filerPort + "/buckets/" + BUCKET + "/probe");
        try (HttpClient http = HttpClient.newHttpClient()) {
            process.await("SeaweedFS stores objects", () ->
                    succeeds(http, HttpRequest.newBuilder(endpoint().resolve("/status")))
                    && succeeds(http, HttpRequest.newBuilder(probe)
                            .PUT(HttpRequest.BodyPublishers.ofString("probe"))));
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
        return URI.create("http://" + address + ":" + port);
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
        process.kill();
        // SeaweedFS leaves a Unix socket for each gRPC port, in a place that no flag changes.
        for (int reserved : ports.all()) {
            for (String part : List.of("master", "volume", "filer", "s3")) {
                Files.deleteIfExists(
                        Path.of("/tmp", "seaweedfs-" + part + "-grpc-" + reserved + ".sock"));
            }
        }
        ports.close();
    }
}
