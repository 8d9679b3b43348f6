package kv.member.log;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Collections;
import java.util.stream.Stream;
import kv.api.spi.plugin.PluginLog;
import kv.api.spi.program.ProgramLog;
import kv.api.text.SecretRedactor;

/// Writes records with a constant message and named values, as etcd does:
///
/// ```java
/// LOG.info("opened backend db", "path", path, "took", took);
/// ```
///
/// Values can be numbers, booleans, collections, durations (written in Go's format), throwables
/// (written as their message), or any object, written as its `toString()`. Any thread.
public final class Log implements ProgramLog {

    private final System.Logger logger;

    private Log(System.Logger logger) {
        this.logger = logger;
    }

    /// Creates the log of a class, whose name appears in the records.
    public static Log of(Class<?> source) {
        return new Log(System.getLogger(source.getName()));
    }

    /// Creates a log with any name, such as that of a plugin.
    public static Log named(String name) {
        return new Log(System.getLogger(name));
    }

    /// Returns this log for a plugin, whose name becomes the first field. The `caller` of a record
    /// is the plugin's code, so that each of its messages has its own [rate][RecordThrottle].
    public PluginLog forPlugin(String name) {
        return (level, message, fields) -> write(level, message,
                Stream.concat(Stream.of("plugin", name), Arrays.stream(fields)).toArray());
    }

    /// Whether debug records are written, for callers whose fields are expensive to compute.
    public boolean debugs() {
        return logger.isLoggable(Level.DEBUG);
    }

    /// Whether warnings are written, for callers whose fields are expensive to compute.
    public boolean warns() {
        return logger.isLoggable(Level.WARNING);
    }

    /// Logs details for troubleshooting.
    ///
    /// @param fields alternating names and values
    public void debug(String message, Object... fields) {
        write(Level.DEBUG, message, fields);
    }

    /// Logs a normal event that operators want to see.
    ///
    /// @param fields alternating names and values
    @Override
    public void info(String message, Object... fields) {
        write(Level.INFO, message, fields);
    }

    /// Logs a problem that an operator should check.
    ///
    /// @param fields alternating names and values
    @Override
    public void warn(String message, Object... fields) {
        write(Level.WARNING, message, fields);
    }

    /// Logs a failure.
    ///
    /// @param fields alternating names and values
    @Override
    public void error(String message, Object... fields) {
        write(Level.ERROR, message, fields);
    }

    /// Logs the reason why the process ends, at zap's level `fatal`. This method does not end the
    /// process.
    ///
    /// @param fields alternating names and values
    public void fatal(String message, Object... fields) {
        write(Level.ERROR, message, new Fields(Arrays.asList(fields), true));
    }

    /// Logs a failure with its stack trace.
    public void failure(String message, Throwable failure) {
        logger.log(Level.ERROR, message, failure);
    }

    /// Logs a record of any level.
    ///
    /// @param fields alternating names and values
    public void write(Level level, String message, Object... fields) {
        if (logger.isLoggable(level)) {
            var pairs = Collections.unmodifiableList(Arrays.asList(fields));
            write(level, message, new Fields(pairs, false));
        }
    }

    private void write(Level level, String message, Fields fields) {
        if (Logging.stopping()) {
            Logging.writeLast(logger.getName(), level, message, fields);
        } else if (Logging.installed()) {
            logger.log(level, message, fields);
        } else {
            // The log of an application knows no fields, so they become part of the message.
            logger.log(level, SecretRedactor.redactUrls(message)
                    + (fields.pairs().isEmpty() ? "" : " " + JsonForm.object(fields.pairs())));
        }
    }
}
