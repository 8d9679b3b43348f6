package kv.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A command line with its environment variables, working directory and input. Immutable, so one
/// command can be the common prefix of many.
public final class ExternalCommand {

    private final List<String> words;
    private final Consumer<ProcessBuilder> settings;
    private final byte[] input;
    private final Duration timeout;

    private ExternalCommand(
            List<String> words, Consumer<ProcessBuilder> settings, byte[] input, Duration timeout) {
        this.words = words;
        this.settings = settings;
        this.input = input;
        this.timeout = timeout;
    }

    /// Creates a command from a program and its first arguments. It inherits the test's
    /// environment.
    public static ExternalCommand of(Object... words) {
        return new ExternalCommand(words(words), _ -> { }, new byte[0], Await.TIMEOUT);
    }

    /// A script for `sh` that ends at its first failure. Further arguments are `$1`, `$2`, ….
    public static ExternalCommand script(String script) {
        return of("sh", "-ec", script, "sh");
    }

    static List<String> words(Object... words) {
        return Stream.of(words).flatMap(word -> word instanceof List<?> list
                ? words(list.toArray()).stream() : Stream.of(word.toString())).toList();
    }

    /// Adds arguments.
    public ExternalCommand with(Object... arguments) {
        return new ExternalCommand(words(words, words(arguments)), settings, input, timeout);
    }

    /// Prepends a wrapper program, which gets this command as its last arguments.
    public ExternalCommand wrappedBy(Object... wrapper) {
        return new ExternalCommand(words(words(wrapper), words), settings, input, timeout);
    }

    /// Sets an environment variable.
    public ExternalCommand withEnv(String variable, Object value) {
        return withEnv(Map.of(variable, value.toString()));
    }

    /// Sets environment variables.
    public ExternalCommand withEnv(Map<String, String> variables) {
        return withSetting(builder -> builder.environment().putAll(variables));
    }

    /// Gives kvd these options for its JVM, in addition to those of the test run.
    public ExternalCommand withJvmOptions(String options) {
        return withEnv("KVD_JVM_OPTS",
                options + " " + System.getenv().getOrDefault("KVD_JVM_OPTS", ""));
    }

    /// Reports this number of processors to kvd.
    public ExternalCommand withProcessors(int count) {
        return withJvmOptions("-XX:ActiveProcessorCount=" + count);
    }

    /// Removes the environment variables whose names match a pattern, including inherited ones.
    public ExternalCommand withoutEnv(String pattern) {
        return withSetting(builder ->
                builder.environment().keySet().removeIf(name -> name.matches(pattern)));
    }

    /// Sets the working directory.
    public ExternalCommand inDirectory(Path directory) {
        return withSetting(builder -> builder.directory(directory.toFile()));
    }

    private ExternalCommand withSetting(Consumer<ProcessBuilder> change) {
        return new ExternalCommand(words, settings.andThen(change), input, timeout);
    }

    /// Sets the standard input of a run.
    public ExternalCommand withInput(byte[] bytes) {
        return new ExternalCommand(words, settings, bytes, timeout);
    }

    /// Sets the standard input of a run.
    public ExternalCommand withInput(String text) {
        return withInput(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Sets the time limit of a run, which by default is that of [Await].
    public ExternalCommand withTimeout(Duration longest) {
        return new ExternalCommand(words, settings, input, longest);
    }

    /// Runs the command, which must succeed, and returns its output and errors.
    public String succeed(Object... arguments) throws IOException {
        CommandResult outcome = run(arguments);
        assertEquals(0, outcome.exitCode(), () -> with(arguments) + "\n" + outcome.output());
        return outcome.output();
    }

    /// Runs the command to its end.
    ///
    /// @throws IOException if the process exceeds its time limit, and was therefore killed
    public CommandResult run(Object... arguments) throws IOException {
        Process process = with(arguments).builder().start();
        CompletableFuture<String> out = read(process.getInputStream());
        CompletableFuture<String> err = read(process.getErrorStream());
        Thread.ofPlatform().daemon().start(() -> writeInput(process));
        try {
            process.onExit().orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).join();
        } catch (CompletionException late) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.toHandle().destroyForcibly();
            throw new IOException(with(arguments) + " does not end; it printed\n"
                    + out.join() + err.join(), late);
        }
        return new CommandResult(process.exitValue(), out.join(), err.join());
    }

    private static CompletableFuture<String> read(InputStream stream) {
        return CompletableFuture.supplyAsync(() -> {
            try (stream) {
                return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, Thread.ofPlatform().daemon()::start);
    }

    private void writeInput(Process process) {
        try (OutputStream stream = process.getOutputStream()) {
            stream.write(input);
        } catch (IOException _) {
            // A program may end before it has read all of its input.
        }
    }

    /// Starts the command without waiting for it.
    public RunningProcess start(Object... arguments) throws IOException {
        return with(arguments).startLoggingTo(temporaryLog());
    }

    /// Starts the command, and appends its output and errors to a file.
    RunningProcess startLoggingTo(Path log) throws IOException {
        long logged = log.toFile().length();
        return new RunningProcess(builder().redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start(),
                log, logged);
    }

    static Path temporaryLog() throws IOException {
        Path log = Files.createTempFile("kvd-test", ".log");
        log.toFile().deleteOnExit();
        return log;
    }

    ProcessBuilder builder() {
        var builder = new ProcessBuilder(words);
        settings.accept(builder);
        return builder;
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
