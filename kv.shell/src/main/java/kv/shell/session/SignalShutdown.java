package kv.shell.session;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.jline.utils.Signals;

/// Shuts the process down at SIGTERM and SIGHUP. Each command that has an [Interrupt] cleans up as
/// after Ctrl-C, and no later command starts. The state is global to the process. Thread-safe.
public final class SignalShutdown {

    /// The exit codes that shells report for the signals.
    private static final Map<String, Integer> EXIT_CODES = Map.of("TERM", 143, "HUP", 129);
    /// How long commands may clean up. Their server or the reader of their output may hang.
    private static final long GRACE_SECONDS = 20;
    private static final Set<Interrupt> COMMANDS = ConcurrentHashMap.newKeySet();
    private static final Set<CompletableFuture<Void>> PROGRAMS = ConcurrentHashMap.newKeySet();

    /// Ends the process with an exit code. Null in a process that does not belong to kvsh, and once
    /// the signal handlers are registered.
    private static IntConsumer exit;
    /// The signal that has arrived; empty until one arrives.
    private static volatile String signal = "";
    /// Whether the signal is the regular way to end the command that has got it.
    private static volatile boolean signalIsNormalEnd;

    private SignalShutdown() {
    }

    /// Declares that the process belongs to kvsh. The signals are handled only from the first
    /// [Interrupt] on, because most commands have nothing to clean up and should start fast.
    ///
    /// @param end ends the process with a code
    public static synchronized void claimProcess(IntConsumer end) {
        exit = end;
    }

    /// Whether a signal has asked the process to end.
    public static boolean isRequested() {
        return !signal.isEmpty();
    }

    /// Returns the exit code of the process, given the exit code of its commands.
    public static int exitCode(int ofCommands) {
        return isRequested() && !signalIsNormalEnd ? EXIT_CODES.get(signal) : ofCommands;
    }

    /// Runs a child program that holds a lock, and delays the end of the process until the program
    /// has ended. Otherwise the lock would pass to another client while the program still runs.
    ///
    /// @param program must not start the program once its [Interrupt] is pressed
    public static int runDelayingExit(IntSupplier program) {
        var end = new CompletableFuture<Void>();
        PROGRAMS.add(end);
        try {
            return program.getAsInt();
        } finally {
            PROGRAMS.remove(end);
            end.complete(null);
        }
    }

    /// Whether a program of [#runDelayingExit] runs.
    public static boolean waitsForProgram() {
        return !PROGRAMS.isEmpty();
    }

    /// Waits for the programs of [#runDelayingExit].
    public static void awaitPrograms() {
        PROGRAMS.forEach(CompletableFuture::join);
    }

    static synchronized void add(Interrupt command) {
        COMMANDS.add(command);
        if (exit != null) {
            IntConsumer end = exit;
            exit = null;
            EXIT_CODES.keySet().forEach(name -> Signals.register(name, () -> onSignal(name, end)));
        }
        if (isRequested()) {
            command.press();
        }
    }

    static void remove(Interrupt command) {
        COMMANDS.remove(command);
    }

    /// Handles a signal, on a thread of its own. Only the first signal counts.
    private static void onSignal(String name, IntConsumer end) {
        beginShutdown(name).ifPresent(commands -> {
            awaitPrograms();
            awaitThreads(commands);
            end.accept(EXIT_CODES.get(name));
        });
    }

    /// Waits for the threads of the commands. A background command's thread ends with the command.
    /// Any other command runs on the main thread, which ends the process itself.
    private static void awaitThreads(Set<Interrupt> commands) {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(GRACE_SECONDS);
        try {
            for (Interrupt command : commands) {
                command.thread().join(Duration.ofNanos(endNs - System.nanoTime()));
            }
        } catch (InterruptedException _) {
            // The process ends at once.
        }
    }

    /// Returns the commands that have to clean up; empty after an earlier signal.
    private static synchronized Optional<Set<Interrupt>> beginShutdown(String name) {
        if (isRequested()) {
            return Optional.empty();
        }
        Set<Interrupt> running = Set.copyOf(COMMANDS);
        signalIsNormalEnd =
                name.equals("TERM") && running.stream().anyMatch(Interrupt::endsAtSigterm);
        signal = name;
        running.forEach(Interrupt::press);
        return Optional.of(running);
    }
}
