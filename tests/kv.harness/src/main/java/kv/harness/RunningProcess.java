package kv.harness;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// The process of a started [ExternalCommand]. Its standard output and error go to a log file. Any
/// thread may use it.
public final class RunningProcess implements AutoCloseable {

    private static final Pattern ADDRESS = Pattern.compile("\"(?:address|url)\":\"([^\"]+)\"");
    private static final int TAIL_LINES = 30;

    private final Process process;
    private final Path log;
    private final long logStartBytes;

    /// @param logStartBytes the file offset at which this process's output begins, after that of
    ///     earlier processes
    RunningProcess(Process process, Path log, long logStartBytes) {
        this.process = process;
        this.log = log;
        this.logStartBytes = logStartBytes;
    }

    /// The complete lines that the process has logged so far; after its exit, all of its output.
    public String log() {
        boolean writing = isAlive();
        try (InputStream file = Files.newInputStream(log)) {
            file.skipNBytes(logStartBytes);
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return writing ? text.substring(0, text.lastIndexOf('\n') + 1) : text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The last lines of the log, for the message of a failure.
    public String tail() {
        List<String> lines = log().lines().toList();
        int first = Math.max(0, lines.size() - TAIL_LINES);
        return String.join("\n", lines.subList(first, lines.size()));
    }

    /// Waits for a condition that can become true only while this process runs.
    ///
    /// @throws IOException with the end of the log, if the process ends or the time is up first
    public void await(String what, Await.PolledCondition condition) throws IOException {
        try {
            Await.until(what, () -> {
                boolean ended = !isAlive();
                boolean met = condition.isMet();
                if (ended && !met) {
                    throw new IOException("exit code " + process.exitValue() + " before " + what);
                }
                return met;
            });
        } catch (IOException e) {
            throw new IOException(e.getMessage() + "; the process logged\n" + tail(), e);
        }
    }

    /// Waits for the first line of the log that contains a text, and returns it.
    public String awaitLine(String text) throws IOException {
        await("the log has " + text, () -> log().contains(text));
        return log().lines().filter(line -> line.contains(text)).findFirst().orElseThrow();
    }

    /// Waits until kvd or etcd serves clients. In a cluster this needs a majority.
    public RunningProcess awaitReady() throws IOException {
        awaitLine("ready to serve client requests");
        return this;
    }

    /// Waits for the log record with this message, and returns the address that a proxy or a
    /// console reports in it.
    public URI awaitUrl(String message) throws IOException {
        String address = ADDRESS.matcher(awaitLine("\"msg\":\"" + message + "\"")).results()
                .findFirst().orElseThrow().group(1);
        return URI.create(address.contains("://") ? address : "http://" + address);
    }

    /// Waits for kvd's start-up plan, and returns the URLs on which it listens.
    ///
    /// @param kind `client`, `peer`, `metrics` or `console`
    public List<URI> listeners(String kind) throws IOException {
        // In the plan, a colon, a space and the plugin follow each URL.
        return JsonParser.parseString(awaitLine("\"msg\":\"start-up plan\"")).getAsJsonObject()
                .getAsJsonArray(kind).asList().stream()
                .map(entry -> URI.create(entry.getAsString().split(": ")[0])).toList();
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /// Sends a signal, such as `STOP`.
    public void signal(String name) throws IOException {
        // A minimal system has kill only in the shell.
        ExternalCommand.script("kill -s $1 $2").succeed(name, pid());
    }

    /// Waits until the process ends by itself, and returns its exit code.
    public int awaitExit() {
        return awaitExit(Await.TIMEOUT);
    }

    /// As [#awaitExit()], with another time limit. The process is killed if it exceeds the limit.
    public int awaitExit(Duration limit) {
        try {
            return onExit().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).join()
                    .exitValue();
        } catch (CompletionException late) {
            kill();
            throw new AssertionError("the process does not end; it logged\n" + tail(), late);
        }
    }

    /// Sends SIGTERM, waits for the end, and returns the exit code.
    public int stop() {
        process.destroy();
        return awaitExit();
    }

    /// Sends SIGKILL and waits for the end.
    public void kill() {
        process.destroyForcibly();
        onExit().join();
    }

    /// Java would wait for whichever process has the pid now, and a long test outlasts its reuse.
    private CompletableFuture<Process> onExit() {
        return process.isAlive() ? process.onExit() : CompletableFuture.completedFuture(process);
    }

    /// Kills the process.
    @Override
    public void close() {
        kill();
    }
}
