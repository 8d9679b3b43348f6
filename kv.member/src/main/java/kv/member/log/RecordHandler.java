package kv.member.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import kv.api.spi.plugin.PluginLog;
import kv.api.text.SecretRedactor;
import kv.member.loop.Clock;

/// Formats every record on the thread that logs it, and passes the line on. Thread-safe.
final class RecordHandler extends Handler {

    private static final String OURS = "kv.";
    /// Ends a message whose fields are a map, so that other handlers print the map there.
    private static final String FIELDS_PLACE = " {0}";
    private static final List<String> JDK = List.of("java.", "jdk.", "sun.");
    private static final Set<String> LOGGING = Set.of(Log.class.getName(),
            PluginLog.class.getName(), Logging.class.getName(), RecordHandler.class.getName());

    private final RecordForm form;
    private final Consumer<LogLine> outputs;
    private final Runnable flush;
    private final SimpleFormatter messages = new SimpleFormatter();
    private final RecordThrottle throttle = new RecordThrottle(Clock.SYSTEM::nowNs);

    /// @param flush waits, for a limited time, until the lines so far are written
    RecordHandler(RecordForm form, Consumer<LogLine> outputs, Runnable flush) {
        this.form = form;
        this.outputs = outputs;
        this.flush = flush;
    }

    @Override
    public void publish(LogRecord record) {
        if (!isLoggable(record)) {
            return;
        }
        RecordForm.Entry entry = entry(record);
        // Whoever sets the level debug wants all records, and the audit must be complete.
        boolean unlimited = Logging.debugs() || entry.level().equals("fatal")
                || Logging.AUDIT_LOGGER.equals(record.getLoggerName());
        (unlimited ? Optional.of(entry) : throttle.admit(entry)).ifPresent(this::write);
    }

    private void write(RecordForm.Entry entry) {
        outputs.accept(
                new LogLine(entry.level(), form.line(entry).getBytes(StandardCharsets.UTF_8)));
    }

    private RecordForm.Entry entry(LogRecord record) {
        Optional<Fields> named = fields(record);
        Fields fields = named.orElse(new Fields(List.of(), false));
        String message = named.isPresent()
                ? record.getMessage().replace(FIELDS_PLACE, "") : messages.formatMessage(record);
        return new RecordForm.Entry(
                fields.fatal() ? "fatal" : level(record.getLevel()),
                record.getInstant(),
                caller(record),
                SecretRedactor.redactUrls(message),
                fields.pairs(),
                Optional.ofNullable(record.getThrown()).map(RecordHandler::stack));
    }

    /// The named values of a record. Modules that cannot use [Log] pass them as a map.
    private static Optional<Fields> fields(LogRecord record) {
        Object[] parameters = record.getParameters();
        Object only = parameters != null && parameters.length == 1 ? parameters[0] : null;
        if (only instanceof Map<?, ?> map
                && String.valueOf(record.getLoggerName()).startsWith(OURS)) {
            return Optional.of(new Fields(map.entrySet().stream()
                    .flatMap(field -> Stream.<Object>of(field.getKey(), field.getValue()))
                    .toList(), false));
        }
        return only instanceof Fields fields ? Optional.of(fields) : Optional.empty();
    }

    private static String level(Level level) {
        if (level.intValue() >= Level.SEVERE.intValue()) {
            return "error";
        }
        if (level.intValue() >= Level.WARNING.intValue()) {
            return "warn";
        }
        return level.intValue() >= Level.INFO.intValue() ? "info" : "debug";
    }

    private static String caller(LogRecord record) {
        String logger = record.getLoggerName();
        if (logger == null || !logger.startsWith(OURS)) {
            return String.valueOf(logger);
        }
        return StackWalker.getInstance().walk(frames -> frames
                .filter(frame -> !LOGGING.contains(frame.getClassName())
                        && JDK.stream().noneMatch(frame.getClassName()::startsWith))
                .findFirst().map(RecordHandler::place).orElse(logger));
    }

    private static String place(StackWalker.StackFrame frame) {
        String[] names = frame.getClassName().split("\\.");
        String folder = names.length < 2 ? "" : names[names.length - 2] + "/";
        return folder + frame.getFileName() + ":" + frame.getLineNumber();
    }

    private static String stack(Throwable failure) {
        var text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text, true));
        return SecretRedactor.redactUrls(text.toString().stripTrailing());
    }

    @Override
    public void flush() {
        flush.run();
    }

    /// Only flushes: java.util.logging closes its handlers at the start of a shutdown, but the rest
    /// of the shutdown is logged too. The outputs are closed when the process ends.
    @Override
    public void close() {
        flush();
    }
}
