package kv.member.log;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/// Collects the warnings that a class logs on the current thread, each with its fields.
public final class LoggedLines implements AutoCloseable {

    private final Logger logger;
    private final List<String> lines = new ArrayList<>();

    public LoggedLines(Class<?> source) {
        Thread test = Thread.currentThread();
        logger = Logger.getLogger(source.getName());
        logger.setLevel(Level.WARNING);
        logger.setFilter(record -> {
            if (Thread.currentThread() == test) {
                lines.add(text(record));
            }
            return false;
        });
    }

    /// The fields are apart from the message if an earlier test has installed kvd's own log.
    private static String text(LogRecord record) {
        Object[] parameters = record.getParameters();
        return parameters != null && parameters.length > 0 && parameters[0] instanceof Fields fields
                ? record.getMessage() + " " + JsonForm.object(fields.pairs()) : record.getMessage();
    }

    public List<String> lines() {
        return lines;
    }

    @Override
    public void close() {
        logger.setFilter(null);
        logger.setLevel(null);
    }
}
