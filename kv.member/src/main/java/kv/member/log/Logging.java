package kv.member.log;

import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.config.LogConfig;
import kv.member.config.RefusedStart;

/// Configures java.util.logging for a process that kvd owns.
public final class Logging {

    static final String AUDIT_LOGGER = "kv.admin.audit";

    /// The parent of kvd's loggers. This reference keeps it in memory: java.util.logging holds
    /// loggers weakly, and a collected logger loses its level.
    private static final Logger OURS = Logger.getLogger("kv");

    /// Records changes through the console. A higher log level must not hide them.
    private static final Logger AUDIT = Logger.getLogger(AUDIT_LOGGER);

    /// The parents of the loggers of installed plugins.
    private static final Set<Logger> PLUGINS = new CopyOnWriteArraySet<>();

    private static volatile RecordHandler handler;
    private static volatile Optional<LogOutputs> outputs = Optional.empty();
    private static volatile boolean stopping;

    private Logging() {
    }

    /// Sends all log records to the configured outputs, on the threads that log them: for a process
    /// that serves nobody. Replaces an earlier configuration.
    ///
    /// @param terminal the default format if none is configured: console format if true, else JSON
    /// @throws RefusedStart if an output cannot be opened
    public static void install(LogConfig config, boolean terminal) {
        install(config, terminal, () -> Runnable::run);
    }

    private static void install(LogConfig config, boolean terminal, Supplier<Executor> threads) {
        LogConfig.Format standard =
                terminal ? LogConfig.Format.CONSOLE : LogConfig.Format.JSON;
        RecordForm form = switch (config.format().orElse(standard)) {
            case JSON -> new JsonForm();
            case CONSOLE -> new ConsoleForm();
        };
        var opened = new LogOutputs(config, form, threads);
        LogManager.getLogManager().reset();
        Logger root = Logger.getLogger("");
        outputs = Optional.of(opened);
        handler = new RecordHandler(form, opened::write, opened::flush);
        root.addHandler(handler);
        root.setLevel(Level.WARNING);
        AUDIT.setLevel(Level.INFO);
        level(config.level());
    }

    /// Like [#install(LogConfig, boolean)], with a thread for each output, so that nobody who logs
    /// waits for one. Other text for standard error takes the same way.
    public static void installForServer(LogConfig config, boolean terminal) {
        // The threads stay, so that the log also works when no new one can be created.
        install(config, terminal, () -> Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("kvd-log").factory()));
        System.setErr(new PrintStream(outputs.orElseThrow().standardError(), false,
                Charset.forName(System.getProperty("stderr.encoding"), StandardCharsets.UTF_8)));
    }

    /// Waits until the records so far are written, for at most two seconds. The JVM's shutdown does
    /// that too, so only a shutdown hook needs it for its last records.
    public static void flush() {
        outputs.ifPresent(LogOutputs::flush);
    }

    /// Registers the number of records that each output has lost.
    public static void bind(MetricRegistry metrics) {
        outputs.ifPresent(opened -> opened.bind(metrics));
    }

    /// Keeps the records that follow in memory too, except those of level debug, until the result
    /// is closed. In the log of an application, these are only kvd's own records.
    public static RecentRecords keep() {
        Logger source = installed() ? Logger.getLogger("") : OURS;
        var recent = new RecentRecords();
        var keeper =
                new RecordHandler(new JsonForm(), line -> recent.write(line.bytes()), () -> { });
        keeper.setLevel(Level.INFO);
        source.addHandler(keeper);
        recent.onClose(() -> source.removeHandler(keeper));
        return recent;
    }

    /// Whether the log is kvd's own. Otherwise kvd runs in an application, which configures it.
    static boolean installed() {
        return handler != null;
    }

    static boolean debugs() {
        return OURS.isLoggable(Level.FINE);
    }

    /// Changes the minimum level of kvd's own records. Any thread.
    public static void level(System.Logger.Level level) {
        OURS.setLevel(switch (level) {
            case ALL, TRACE -> Level.ALL;
            case DEBUG -> Level.FINE;
            case INFO -> Level.INFO;
            case WARNING -> Level.WARNING;
            case ERROR -> Level.SEVERE;
            case OFF -> Level.OFF;
        });
        PLUGINS.forEach(plugin -> plugin.setLevel(OURS.getLevel()));
    }

    /// Gives the loggers of a plugin's package the level of kvd's own. Those of other packages, as
    /// of libraries, only write warnings and errors.
    public static void include(String packageName) {
        if (installed() && !packageName.isEmpty()) {
            Logger plugin = Logger.getLogger(packageName);
            PLUGINS.add(plugin);
            plugin.setLevel(OURS.getLevel());
        }
    }

    /// Makes [Log] bypass java.util.logging from now on. Called at the start of a shutdown, because
    /// java.util.logging removes its handlers as soon as the JVM begins to shut down.
    public static void keepThroughStop() {
        stopping = installed();
    }

    static boolean stopping() {
        return stopping;
    }

    /// Writes a record directly to the outputs, see [#keepThroughStop()].
    static void writeLast(String logger, System.Logger.Level level, String message, Fields fields) {
        var record = new LogRecord(switch (level) {
            case ALL, TRACE, DEBUG -> Level.FINE;
            case INFO -> Level.INFO;
            case WARNING -> Level.WARNING;
            case ERROR, OFF -> Level.SEVERE;
        }, message);
        record.setLoggerName(logger);
        record.setParameters(new Object[] {fields});
        handler.publish(record);
    }
}
