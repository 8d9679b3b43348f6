package kv.server.assembly;

import java.util.concurrent.CompletableFuture;

/// Keeps a step of a start or stop away from the interrupts of the program's thread. An interrupt
/// would close the file that the step uses, which looks like a failed disk.
public final class OwnThread {

    private OwnThread() {
    }

    /// Runs a step on a new thread, waits for its end, and throws what it has thrown. The caller
    /// keeps its interrupt.
    ///
    /// A callback on one of kvd's threads runs the step itself: a stop on another thread would wait
    /// for the caller's end, or for its locks.
    public static void run(Runnable step) {
        if (Thread.currentThread().getName().startsWith("kvd-")) {
            runOnCaller(step);
            return;
        }
        var ended = new CompletableFuture<Throwable>();
        try {
            Thread.ofPlatform().name("kvd-server").daemon(false).start(() -> {
                try {
                    step.run();
                    ended.complete(null);
                } catch (Throwable failure) {
                    ended.complete(failure);
                }
            });
        } catch (OutOfMemoryError noThread) {
            runOnCaller(step); // a stop frees threads, so it must not need one
            return;
        }
        switch (ended.join()) {
            case null -> { }
            case RuntimeException failure -> throw failure;
            case Error failure -> throw failure;
            case Throwable undeclared -> throw new IllegalStateException(undeclared);
        }
    }

    private static void runOnCaller(Runnable step) {
        boolean interrupted = Thread.interrupted();
        try {
            step.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
