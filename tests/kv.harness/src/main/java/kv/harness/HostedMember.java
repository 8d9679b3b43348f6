package kv.harness;

import com.google.gson.Gson;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A single kvd member in a reused JVM of the linked image, where earlier members have already
/// loaded and compiled the classes. For tests that need many servers, but not their processes or
/// logs.
///
/// The reused JVMs exit when the test's JVM does. Used by one thread.
public final class HostedMember implements AutoCloseable {

    private static final Path CLASSES =
            Path.of(System.getProperty("kvd.root"), "tests/kv.harness/target/classes");
    private static final Queue<HostJvm> IDLE_HOSTS = new ConcurrentLinkedQueue<>();

    private final HostJvm host;
    private final URI clientUrl;

    /// A JVM that runs [SuccessiveServers].
    private record HostJvm(Process process, Path log) {

        static HostJvm start() throws IOException {
            LinkedImage image = LinkedImage.BUILT;
            Path log = ExternalCommand.temporaryLog();
            ExternalCommand java = ExternalCommand.of(image.resolve("bin/java"),
                    "@" + image.resolve("conf/kvd.jvm"), "@" + image.resolve("conf/g1.jvm"),
                    "-XX:TieredStopAtLevel=1", "--add-modules=kv.daemon",
                    "-cp", CLASSES, "kv.harness.SuccessiveServers");
            return new HostJvm(java.builder().redirectError(log.toFile()).start(), log);
        }

        String ask(String request) throws IOException {
            process.outputWriter().append(request).append('\n').flush();
            String response = process.inputReader().readLine();
            if (response == null) {
                throw new IOException("the host has ended; it logged\n" + Files.readString(log));
            }
            return response;
        }
    }

    private HostedMember(HostJvm host, URI clientUrl) {
        this.host = host;
        this.clientUrl = clientUrl;
    }

    /// Starts a member and waits until it serves clients.
    ///
    /// @param directory the data directory
    public static HostedMember start(Path directory, Object... flags) throws IOException {
        HostJvm idle = IDLE_HOSTS.poll();
        HostJvm host = idle == null ? HostJvm.start() : idle;
        String any = "http://127.0.0.1:0";
        return new HostedMember(host, URI.create(host.ask(new Gson().toJson(ExternalCommand.words(
                "--data-dir", directory,
                "--listen-client-urls", any, "--advertise-client-urls", any,
                "--listen-peer-urls", any, "--initial-advertise-peer-urls", any,
                "--initial-cluster", "default=" + any, List.of(flags))))));
    }

    public URI clientUrl() {
        return clientUrl;
    }

    /// Stops the member, and waits until it has released its data directory.
    @Override
    public void close() throws IOException {
        host.ask("");
        IDLE_HOSTS.add(host);
    }
}
