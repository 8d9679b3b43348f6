package kv.shell.session;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jline.utils.Signals;

/// Handles Ctrl-C for a command that has to clean up before it ends. Without this handler, Ctrl-C
/// ends the process; in the interactive shell it only cancels the running call. For a command in
/// the background, `kill` has the same effect as Ctrl-C.
public final class Interrupt implements AutoCloseable {

    private final AtomicBoolean pressed = new AtomicBoolean();
    private final Runnable end;

    /// @param connection the connection of the command
    /// @param action runs when the user presses Ctrl-C, on the thread of the signal handler
    public Interrupt(Connection connection, Runnable action) {
        Runnable press = () -> {
            pressed.set(true);
            connection.interrupted(true);
            action.run();
        };
        if (connection.background()) {
            connection.onCancel(press);
            end = () -> connection.onCancel(null);
        } else {
            Object before = Signals.register("INT", press);
            end = () -> Signals.unregister("INT", before);
        }
    }

    /// Whether the user has pressed Ctrl-C.
    public boolean pressed() {
        return pressed.get();
    }

    @Override
    public void close() {
        end.run();
    }
}
