package kv.shell.session;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jline.utils.Signals;

/// Handles Ctrl-C for a command that has to clean up before it ends. Without this handler, Ctrl-C
/// ends the process; in the interactive shell it only cancels the running call. For a command in
/// the background, `kill` has the same effect as Ctrl-C. So has a [SignalShutdown] for all
/// commands.
public final class Interrupt implements AutoCloseable {

    private final AtomicBoolean pressed = new AtomicBoolean();
    private final Thread thread = Thread.currentThread();
    private final Connection connection;
    private final Runnable action;
    private final boolean holder;
    private final Runnable end;

    /// @param connection the connection of the command
    /// @param action runs when the user presses Ctrl-C, on the thread of the signal handler
    public Interrupt(Connection connection, Runnable action) {
        this(connection, action, false);
    }

    private Interrupt(Connection connection, Runnable action, boolean holder) {
        this.connection = connection;
        this.action = action;
        this.holder = holder;
        if (connection.background()) {
            connection.onCancel(this::press);
            end = () -> connection.onCancel(null);
        } else {
            Object before = Signals.register("INT", this::press);
            end = () -> Signals.unregister("INT", before);
        }
        SignalShutdown.add(this);
    }

    /// Creates the handler of `lock` or `elect`. As in etcdctl, SIGTERM is a regular way to end
    /// them, so it does not change their exit code.
    public static Interrupt ofHolder(Connection connection, Runnable action) {
        return new Interrupt(connection, action, true);
    }

    void press() {
        pressed.set(true);
        connection.interrupted(true);
        action.run();
    }

    /// The thread that runs the command.
    Thread thread() {
        return thread;
    }

    boolean endsAtSigterm() {
        return holder && !connection.background();
    }

    /// Whether the user has pressed Ctrl-C.
    public boolean pressed() {
        return pressed.get();
    }

    @Override
    public void close() {
        SignalShutdown.remove(this);
        end.run();
    }
}
