package kv.shell.session;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kv.api.KvException;

/// Pauses between the steps of a command that runs until Ctrl-C. The command's thread waits; other
/// threads may end the command.
public final class Pauses implements AutoCloseable {

    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final Interrupt interrupt;

    /// From now until [#close], Ctrl-C ends the command and cancels its running call.
    public Pauses(Connection connection) {
        interrupt = new Interrupt(connection, () -> {
            end();
            connection.cancel();
        });
    }

    /// Waits.
    ///
    /// @return whether to continue; false after Ctrl-C
    /// @throws RuntimeException the one that has ended the command
    public boolean await(Duration time) {
        try {
            end.get(time.toNanos(), TimeUnit.NANOSECONDS);
            return false;
        } catch (TimeoutException e) {
            return true;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause
                    : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted");
        }
    }

    /// Ends the command at its next pause.
    public void end() {
        end.complete(null);
    }

    /// Ends the command at its next pause with an error.
    public void fail(RuntimeException failure) {
        end.completeExceptionally(failure);
    }

    /// Runs steps that make calls. Ctrl-C cancels the running call, which is no error then.
    public void untilEnd(Runnable steps) {
        try {
            steps.run();
        } catch (KvException canceled) {
            if (!end.isDone()) {
                throw canceled;
            }
        }
    }

    @Override
    public void close() {
        interrupt.close();
    }
}
