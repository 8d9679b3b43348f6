package kv.testing;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// Collects what any thread logs at the level `INFO` or above, until it is closed.
public final class LogCapture extends Handler implements AutoCloseable {

    private static final Logger ROOT = Logger.getLogger("");

    private final List<LogRecord> records = new CopyOnWriteArrayList<>();

    private LogCapture() {
    }

    /// Begins to collect.
    public static LogCapture start() {
        var capture = new LogCapture();
        ROOT.addHandler(capture);
        return capture;
    }

    /// The messages so far that have a stack trace, each with its exception.
    public List<String> stackTraces() {
        return records.stream().filter(line -> line.getThrown() != null)
                .map(line -> line.getMessage() + ": " + line.getThrown()).toList();
    }

    @Override
    public void publish(LogRecord line) {
        records.add(line);
    }

    @Override
    public void flush() {
        // nothing is buffered
    }

    @Override
    public void close() {
        ROOT.removeHandler(this);
    }
}
