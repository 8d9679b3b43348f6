package kv.fuzz.rig;

import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// Notices the faults that do not reach a parser's caller, because Netty, Jetty or kvd catch them:
/// a stack trace or an error in the log, and an uncaught exception. Until it is closed, it replaces
/// the output of the log in the whole process.
public final class HiddenFaults extends Handler implements AutoCloseable {

    private final Logger root = Logger.getLogger("");
    private final Handler[] outputs = root.getHandlers();
    private final Thread.UncaughtExceptionHandler uncaught =
            Thread.getDefaultUncaughtExceptionHandler();
    private final AtomicReference<AssertionError> first = new AtomicReference<>();

    public HiddenFaults() {
        for (Handler output : outputs) {
            root.removeHandler(output);
        }
        root.addHandler(this);
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, fault) -> note("uncaught in " + thread.getName(), fault));
    }

    /// Like [Target#accepts], and fails if there was a hidden fault.
    public boolean run(Target target, byte[] input) throws Exception {
        try {
            return target.accepts(input);
        } finally {
            throwFirst(); // it is usually the cause of what the target has noticed
        }
    }

    private void throwFirst() {
        AssertionError fault = first.getAndSet(null);
        if (fault != null) {
            throw fault;
        }
    }

    private void note(String message, Throwable cause) {
        first.compareAndSet(null, new AssertionError(message, cause));
    }

    @Override
    public void publish(LogRecord line) {
        if (line.getThrown() != null || line.getLevel().intValue() >= Level.SEVERE.intValue()) {
            note("the log has: " + line.getMessage(), line.getThrown());
        }
    }

    @Override
    public void flush() {
        // nothing is written
    }

    @Override
    public void close() {
        Thread.setDefaultUncaughtExceptionHandler(uncaught);
        root.removeHandler(this);
        for (Handler output : outputs) {
            root.addHandler(output);
        }
    }
}
