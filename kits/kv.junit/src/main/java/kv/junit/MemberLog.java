package kv.junit;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import kv.bundle.loader.BundleLoader;

/// The newest log records of one member. All members use the same loggers, so a record belongs to
/// the member whose start has created the thread that logs it. Any thread.
final class MemberLog {

    private static final int MAX_RECORDS = 1000;
    private static final InheritableThreadLocal<MemberLog> THREAD_LOG =
            new InheritableThreadLocal<>();
    /// The parent of kvd's loggers. java.util.logging holds it only weakly.
    private static final Logger KVD_LOGGER = Logger.getLogger("kv");
    private static final Handler ROUTER = new Router();
    private static final Set<MemberLog> ALL_LOGS =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private final Deque<String> records = new ArrayDeque<>();

    /// Routes each log record to its member's log. Records that no member has logged go to the
    /// parent logger's handlers.
    private static final class Router extends Handler {

        @Override
        public void publish(LogRecord record) {
            MemberLog log = THREAD_LOG.get();
            if (log != null) {
                log.add(text(record));
            } else if (calledByMember()) {
                List.of(ALL_LOGS.toArray(new MemberLog[0]))
                        .forEach(each -> each.add(text(record) + " (of any member)"));
            } else {
                Arrays.stream(KVD_LOGGER.getParent().getHandlers())
                        .forEach(handler -> handler.publish(record));
            }
        }

        /// Whether a member's code is logging on a thread that belongs to no member, as timers do
        /// on the JDK's common pool. Servers that the program has started itself are excluded:
        /// their threads have the bundle's loader as their context class loader.
        private static boolean calledByMember() {
            return !(Thread.currentThread().getContextClassLoader() instanceof BundleLoader)
                    && StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).walk(
                            frames -> frames.anyMatch(frame -> frame.getDeclaringClass()
                                    .getClassLoader() instanceof BundleLoader));
        }

        @Override
        public void flush() {
            // Nothing is buffered.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }

    /// Runs an action, and captures its log records, and those of the threads that it creates, in
    /// this log.
    <T> T capture(Supplier<T> action) {
        installRouter();
        ALL_LOGS.add(this);
        THREAD_LOG.set(this);
        try {
            return action.get();
        } finally {
            THREAD_LOG.remove();
        }
    }

    /// Installs the routing handler if it is missing. Called for each capture, because frameworks
    /// reset java.util.logging between tests.
    private static synchronized void installRouter() {
        if (!Arrays.asList(KVD_LOGGER.getHandlers()).contains(ROUTER)) {
            KVD_LOGGER.addHandler(ROUTER);
            KVD_LOGGER.setUseParentHandlers(false);
        }
    }

    private static String text(LogRecord record) {
        var text = new StringWriter().append("%tT.%<tL %s %s".formatted(
                LocalTime.ofInstant(record.getInstant(), ZoneId.systemDefault()),
                record.getLevel(), new SimpleFormatter().formatMessage(record)));
        if (record.getThrown() != null) {
            record.getThrown().printStackTrace(new PrintWriter(text.append('\n'), true));
        }
        return text.toString().strip();
    }

    private synchronized void add(String record) {
        records.add(record);
        if (records.size() > MAX_RECORDS) {
            records.remove();
        }
    }

    /// The records, the oldest first.
    synchronized List<String> records() {
        return List.copyOf(records);
    }
}
