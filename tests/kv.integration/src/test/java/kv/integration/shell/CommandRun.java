package kv.integration.shell;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.harness.Await;
import kv.harness.ExternalCommand;
import kv.harness.RunningProcess;
import kv.testing.HostFeature;
import org.junit.jupiter.api.Assumptions;

/// A command of etcdctl or kvsh that was started: as a process, or in the JVM of the test.
sealed interface CommandRun extends AutoCloseable {

    CommandFixture fixture();

    /// The command's output and errors so far.
    String output();

    boolean hasEnded();

    /// Waits until the command has ended, and returns its exit code.
    int exitCode();

    /// Ends the command, if it still runs.
    @Override
    void close() throws IOException;

    /// Starts a command as a process with default signal handling, even if the test's own process
    /// ignores signals.
    ///
    /// @param closedOutput whether the standard output is a pipe that nobody reads any more
    static Spawned spawn(CommandFixture fixture, ExternalCommand command, boolean closedOutput)
            throws IOException {
        String pipe = "mkfifo \"$0.pipe\"; exec 3<>\"$0.pipe\" >\"$0.pipe\" 3<&-; ";
        HostFeature.GNU_ENV.ifMissing(Assumptions::abort);
        return new Spawned(fixture, command.wrappedBy("sh", "-ec", (closedOutput ? pipe : "")
                        + "exec env --default-signal \"$@\" <\"$0\"", fixture.inputFile())
                .withoutEnv("ETCDCTL_.*|VISUAL|(?i).*_proxy").withEnv("EDITOR", "true")
                .withEnv("TMPDIR", fixture.inputFile().getParent()).start());
    }

    /// Starts a command of kvsh on a thread.
    static CommandRun embed(CommandFixture fixture, List<String> words) {
        var kvsh = new EmbeddedKvsh();
        return new Embedded(fixture, kvsh, CompletableFuture.supplyAsync(
                () -> kvsh.runOnly(words, fixture.input()).exitCode(),
                Thread.ofPlatform().daemon()::start));
    }

    /// A command that runs as a separate process.
    record Spawned(CommandFixture fixture, RunningProcess process) implements CommandRun {
        @Override
        public String output() {
            return process.log();
        }

        @Override
        public boolean hasEnded() {
            return !process.isAlive();
        }

        @Override
        public int exitCode() {
            return process.awaitExit();
        }

        @Override
        public void close() throws IOException {
            fixture.endProgram();
            process.kill();
        }
    }

    /// A command of kvsh that runs on a thread of the test's JVM.
    record Embedded(CommandFixture fixture, EmbeddedKvsh kvsh, CompletableFuture<Integer> end)
            implements CommandRun {
        @Override
        public String output() {
            return kvsh.printed();
        }

        @Override
        public boolean hasEnded() {
            return end.isDone();
        }

        @Override
        public int exitCode() {
            return end.join();
        }

        @Override
        public void close() throws IOException {
            fixture.endProgram();
            Await.until("a command ends at Ctrl-C", () -> {
                kvsh.cancel();
                return hasEnded();
            });
            kvsh.close();
        }
    }
}
