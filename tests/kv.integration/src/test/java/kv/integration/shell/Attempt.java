package kv.integration.shell;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.harness.Await;
import kv.harness.Command;
import kv.harness.Running;

/// A command of etcdctl or kvsh that was started: as a process, or in the JVM of the test.
sealed interface Attempt extends AutoCloseable {

    Site site();

    /// The command's output and errors so far.
    String printed();

    boolean ended();

    /// Waits until the command has ended, and returns its exit code.
    int exitCode();

    /// Ends the command, if it still runs.
    @Override
    void close() throws IOException;

    /// Starts a command as a process with default signal handling, even if the test's own process
    /// ignores signals.
    ///
    /// @param closedOutput whether the standard output is a pipe that nobody reads any more
    static Spawned spawn(Site site, Command command, boolean closedOutput) throws IOException {
        String pipe = "mkfifo \"$0.pipe\"; exec 3<>\"$0.pipe\" >\"$0.pipe\" 3<&-; ";
        return new Spawned(site, command.through("sh", "-ec", (closedOutput ? pipe : "")
                        + "exec env --default-signal \"$@\" <\"$0\"", site.inputFile())
                .unset("ETCDCTL_.*|VISUAL|(?i).*_proxy").set("EDITOR", "true")
                .set("TMPDIR", site.inputFile().getParent()).start());
    }

    /// Starts a command of kvsh on a thread.
    static Attempt embed(Site site, List<String> words) {
        var kvsh = new EmbeddedKvsh();
        return new Embedded(site, kvsh, CompletableFuture.supplyAsync(
                () -> kvsh.runOnly(words, site.input()).exitCode(),
                Thread.ofPlatform().daemon()::start));
    }

    /// A command that runs as a separate process.
    record Spawned(Site site, Running process) implements Attempt {
        @Override
        public String printed() {
            return process.log();
        }

        @Override
        public boolean ended() {
            return !process.runs();
        }

        @Override
        public int exitCode() {
            return process.awaitEnd();
        }

        @Override
        public void close() throws IOException {
            site.endProgram();
            process.kill();
        }
    }

    /// A command of kvsh that runs on a thread of the test's JVM.
    record Embedded(Site site, EmbeddedKvsh kvsh, CompletableFuture<Integer> end)
            implements Attempt {
        @Override
        public String printed() {
            return kvsh.printed();
        }

        @Override
        public boolean ended() {
            return end.isDone();
        }

        @Override
        public int exitCode() {
            return end.join();
        }

        @Override
        public void close() throws IOException {
            site.endProgram();
            Await.until("a command ends at Ctrl-C", () -> {
                kvsh.cancel();
                return ended();
            });
            kvsh.close();
        }
    }
}
