package kv.integration.program;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A program of the image that runs in place of a member, such as a proxy, on a free port.
public final class RunningProgram implements AutoCloseable {

    private static final long START_LIMIT_S = 60;
    private static final Pattern ADDRESS = Pattern.compile("\"(?:address|url)\":\"([^\"]+)\"");

    private final Process process;
    private final CompletableFuture<String> address = new CompletableFuture<>();
    private final List<String> log = new ArrayList<>();

    private RunningProgram(Process process) {
        this.process = process;
    }

    /// Starts a program and waits until it serves clients.
    ///
    /// @param ready the message of the log record that contains the program's address
    /// @param arguments the arguments for `kvd`
    public static RunningProgram start(String ready, String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(RunningServer.image().resolve("bin/kvd").toString()));
        command.addAll(List.of(arguments));
        var program = new RunningProgram(
                new ProcessBuilder(command).redirectErrorStream(true).start());
        Thread.ofVirtual().name("program-log").start(() -> program.readLog(ready));
        program.url();
        return program;
    }

    private void readLog(String ready) {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                synchronized (log) {
                    log.add(line);
                }
                Matcher found = ADDRESS.matcher(line);
                if (line.contains("\"msg\":\"" + ready + "\"") && found.find()) {
                    address.complete(found.group(1));
                }
            }
        } catch (IOException e) {
            address.completeExceptionally(e);
        }
        address.completeExceptionally(new IOException("the program exited before it was ready"));
    }

    /// The URL on which the program serves clients.
    public URI url() throws IOException {
        try {
            String found = address.get(START_LIMIT_S, TimeUnit.SECONDS);
            return URI.create(found.contains("://") ? found : "http://" + found);
        } catch (ExecutionException | TimeoutException e) {
            close();
            throw new IOException(String.join("\n", log()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /// All lines that the program has logged.
    public List<String> log() {
        synchronized (log) {
            return List.copyOf(log);
        }
    }

    /// Sends SIGTERM and waits until the program has exited.
    ///
    /// @return the exit code
    public int stop() {
        process.destroy();
        return process.onExit().join().exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
