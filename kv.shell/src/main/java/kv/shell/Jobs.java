package kv.shell;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.api.text.TerminalEscaper;
import kv.shell.command.Kvsh;
import kv.shell.session.Connection;
import kv.shell.session.Interrupt;
import kv.shell.session.SignalShutdown;
import kv.shell.session.UserInput;
import picocli.CommandLine;

/// Commands that run in the background of a shell, such as `watch / --prefix &`. Each has its own
/// connection and a thread, so Ctrl-C does not end it. Its output appears above the line that the
/// user types.
final class Jobs implements AutoCloseable {

    private static final long AGAIN_MS = 1_000;
    /// How long the end of the shell waits for commands that release a lock.
    private static final long RELEASE_MS = 1_000;

    private final Consumer<String> printer;
    private final Session shell;
    private final NavigableMap<Integer, Job> running = new ConcurrentSkipListMap<>();
    private int last;

    /// A command that runs in the background.
    ///
    /// @param line the command as typed
    /// @param session used by no other command
    /// @param end completes when the command has ended
    private record Job(String line, Session session, CompletableFuture<Void> end) {

        Connection connection() {
            return session.connection();
        }
    }

    /// @param printer prints lines above the one that the user types; called by any thread
    /// @param shell the session of the shell, whose user and place the commands have, too
    Jobs(Consumer<String> printer, Session shell) {
        this.printer = printer;
        this.shell = shell;
    }

    /// Starts a command.
    void start(List<String> words) {
        int number = ++last;
        Job job = new Job(String.join(" ", words), shell.inBackground(),
                new CompletableFuture<>());
        running.put(number, job);
        printer.accept("[" + number + "] " + job.line());
        Thread.ofPlatform().daemon().name("kvsh-job-" + number)
                .start(() -> run(number, job, words));
    }

    private void run(int number, Job job, List<String> words) {
        OutputStream lines = new TerminalEscaper(new Lines(printer));
        Output output = new Output(lines, lines, job.connection()::cancel);
        Kvsh.Streams streams = new Kvsh.Streams(
                Kvsh.Source.TERMINAL, UserInput.NONE, output.out(), output.err());
        try (Connection _ = job.connection()) {
            CommandLine commands = job.session().commands(streams);
            int code = commands.execute(words.toArray(String[]::new));
            output.flush();
            printer.accept("[" + number + "] ended" + (code == 0 ? "" : " with code " + code)
                    + ": " + job.line());
        } finally {
            running.remove(number);
            job.end().complete(null);
        }
    }

    /// Lists the commands that run.
    void list() {
        running.forEach((number, job) -> printer.accept("[" + number + "] " + job.line()));
    }

    /// Waits for the end of a command. Ctrl-C ends it.
    ///
    /// @param number as for [#stop(String)]
    /// @return whether there is such a command
    boolean await(String number) {
        Optional<Job> job = find(number);
        job.ifPresent(found -> {
            try (Interrupt _ = new Interrupt(
                    shell.connection(), found.connection()::cancel)) {
                printer.accept(found.line());
                found.end().join();
            }
        });
        return job.isPresent();
    }

    /// Ends a command and waits for its end.
    ///
    /// @param number the command's number, in the form `1` or `%1`; empty for the command that was
    ///     started last
    /// @return whether there is such a command
    boolean stop(String number) {
        Optional<Job> job = find(number);
        job.ifPresent(Jobs::stop);
        return job.isPresent();
    }

    private Optional<Job> find(String number) {
        return number.isEmpty()
                ? Optional.ofNullable(running.lastEntry()).map(Map.Entry::getValue)
                : running.entrySet().stream()
                        .filter(entry -> number.replace("%", "").equals(entry.getKey().toString()))
                        .map(Map.Entry::getValue).findFirst();
    }

    /// Cancels the command's calls until the command ends. One cancellation may not be enough,
    /// because the command may be between two calls.
    private static void stop(Job job) {
        while (!job.end().isDone()) {
            job.connection().cancel();
            job.end().copy().completeOnTimeout(null, AGAIN_MS, TimeUnit.MILLISECONDS).join();
        }
    }

    @Override
    public void close() {
        List<Job> all = List.copyOf(running.values());
        all.forEach(job -> job.connection().cancel());
        if (SignalShutdown.waitsForProgram()) {
            printer.accept("The shell ends after the program that runs under a lock.");
            SignalShutdown.awaitPrograms();
        }
        CompletableFuture.allOf(all.stream().map(Job::end).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, RELEASE_MS, TimeUnit.MILLISECONDS).join();
    }

    /// Passes the output on, one complete line at a time.
    private static final class Lines extends OutputStream {

        private final Consumer<String> printer;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        Lines(Consumer<String> printer) {
            this.printer = printer;
        }

        @Override
        public void write(int b) {
            if (b == '\n') {
                printer.accept(line.toString(StandardCharsets.UTF_8));
                line.reset();
            } else {
                line.write(b);
            }
        }
    }
}
