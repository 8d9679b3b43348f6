package kv.integration.program;

import com.google.gson.Gson;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A process that runs one server after the other, each with an empty data directory. Much faster
/// than [RunningServer] for tests that need many servers but no processes of their own.
public final class ServerHost implements AutoCloseable {

    private static final long STOP_LIMIT_S = 20;

    private final Process process;
    private final Path log;

    private ServerHost(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /// Starts the process, without a server.
    ///
    /// @param log the file for the logs of all servers
    public static ServerHost start(Path log) throws IOException {
        Path home = RunningServer.image();
        String classes = Path.of(System.getProperty("kvd.root"),
                "tests/kv.integration/target/test-classes").toString();
        Process process = new ProcessBuilder(
                home.resolve("bin/java").toString(), "@" + home.resolve("conf/kvd.jvm"),
                "@" + home.resolve("conf/g1.jvm"),
                "-XX:TieredStopAtLevel=1", "--add-modules=kv.daemon", "-cp", classes,
                "kv.integration.host.SuccessiveServers")
                .redirectError(log.toFile()).start();
        return new ServerHost(process, log);
    }

    /// Starts a server. The previous one must have been stopped.
    ///
    /// @return its client URL
    public URI startServer(Path directory, String... flags) throws IOException {
        List<String> all = new ArrayList<>(List.of("--data-dir=" + directory,
                "--listen-client-urls=http://127.0.0.1:0",
                "--advertise-client-urls=http://127.0.0.1:0",
                "--listen-peer-urls=http://127.0.0.1:0",
                "--initial-advertise-peer-urls=http://127.0.0.1:0",
                "--initial-cluster=default=http://127.0.0.1:0"));
        all.addAll(List.of(flags));
        return URI.create(ask(new Gson().toJson(all)));
    }

    /// Stops the running server and waits until it has released its data directory.
    public void stopServer() throws IOException {
        ask("");
    }

    private String ask(String request) throws IOException {
        BufferedWriter requests = process.outputWriter();
        requests.write(request);
        requests.newLine();
        requests.flush();
        String response = process.inputReader().readLine();
        if (response == null) {
            throw new IOException("the process has ended:\n" + Files.readString(log));
        }
        return response;
    }

    /// Stops the running server and ends the process.
    @Override
    public void close() {
        try {
            process.outputWriter().close();
            if (!process.waitFor(STOP_LIMIT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
