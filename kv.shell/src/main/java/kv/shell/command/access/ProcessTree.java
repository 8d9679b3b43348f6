package kv.shell.command.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A program with all processes that it has started. Used by one thread.
///
/// A process group of its own would take the terminal and Ctrl-C from the program. So its processes
/// are found by their parents. On Linux, a variable also finds those whose parent has exited.
final class ProcessTree {

    private static final String VARIABLE = "KVSH_LOCK_RUN";
    /// Bounds the race with processes that keep starting others.
    private static final int MAX_KILL_ROUNDS = 100;

    private final String mark = ProcessHandle.current().pid() + "-" + System.nanoTime();
    private final Instant shellStart = startOf(ProcessHandle.current());
    private final Process program;
    /// The parents first, so that a script does not go on to its next line when its child ends.
    private final Set<ProcessHandle> known = new LinkedHashSet<>();

    /// Starts the program, without an input.
    ProcessTree(ProcessBuilder command) throws IOException {
        command.environment().put(VARIABLE, mark);
        program = command.start();
        known.add(program.toHandle());
        program.getOutputStream().close();
    }

    /// The program itself.
    Process program() {
        return program;
    }

    /// Sends SIGTERM to all processes, and SIGKILL to those that are left after a time.
    ///
    /// @return the ids of the processes that kvsh may not end, such as those of `sudo`
    List<Long> end(Duration grace) {
        var patience = new CompletableFuture<>()
                .completeOnTimeout(null, grace.toNanos(), TimeUnit.NANOSECONDS);
        findMore();
        known.forEach(ProcessHandle::destroy);
        CompletableFuture.anyOf(patience, CompletableFuture.allOf(known.stream()
                .map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))).join();
        findMore();
        int round = 0;
        do {
            known.forEach(ProcessHandle::destroyForcibly);
        } while (findMore() && ++round < MAX_KILL_ROUNDS);
        return known.stream().filter(process -> !process.destroyForcibly() && process.isAlive())
                .map(ProcessHandle::pid).toList();
    }

    /// Returns whether any process is new.
    private boolean findMore() {
        int before = known.size();
        known.addAll(program.descendants().toList());
        known.addAll(ProcessHandle.allProcesses().filter(process -> isMarked(process)
                || process.parent().filter(known::contains).isPresent()).toList());
        return known.size() > before;
    }

    private static Instant startOf(ProcessHandle process) {
        return process.info().startInstant().orElse(Instant.MIN);
    }

    private boolean isMarked(ProcessHandle process) {
        if (startOf(process).isBefore(shellStart)) {
            return false;
        }
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "environ"),
                    StandardCharsets.ISO_8859_1).contains(VARIABLE + "=" + mark + "\0");
        } catch (IOException e) {
            return false; // another system, another user's process, or one that has ended
        }
    }
}
