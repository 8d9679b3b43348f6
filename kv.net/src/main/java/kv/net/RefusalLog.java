package kv.net;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Limits the logging of repeated refusals, because a refused peer retries many times a second. The
/// caller logs the first refusal of each kind, and this class logs the number of repetitions once a
/// minute. A kind counts as new again after a minute without it. Any thread.
public final class RefusalLog {

    /// The most kinds of refusal that are tracked separately. Remote parties control the addresses
    /// and reasons, so further kinds share one counter.
    static final int MAX_KINDS = 100;

    private final Consumer<String> warn;
    private final Executor reportScheduler;
    /// The number of repetitions of each kind that are not logged yet. A report is scheduled while
    /// the map is not empty. This object's lock guards the map and `overflowCount`.
    private final Map<String, Long> repeatCounts = new LinkedHashMap<>();
    private long overflowCount;

    /// @param log receives the repetition counts once a minute
    public RefusalLog(System.Logger log) {
        this(line -> log.log(System.Logger.Level.WARNING, line),
                CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES));
    }

    RefusalLog(Consumer<String> warn, Executor reportScheduler) {
        this.warn = warn;
        this.reportScheduler = reportScheduler;
    }

    /// An address without its port, which differs with each connection.
    public static String host(String address) {
        return address.replaceFirst(":\\d+$", "");
    }

    /// Counts a refusal, and returns whether the caller must log it.
    ///
    /// @param kind who was refused and why; it begins the log line with the repetition count
    public synchronized boolean isNew(String kind) {
        if (repeatCounts.computeIfPresent(kind, (key, count) -> count + 1) != null) {
            return false;
        }
        if (repeatCounts.size() == MAX_KINDS) {
            overflowCount++;
            return false;
        }
        if (repeatCounts.isEmpty()) {
            reportScheduler.execute(this::logRepeatCounts);
        }
        repeatCounts.put(kind, 0L);
        return true;
    }

    private synchronized void logRepeatCounts() {
        repeatCounts.values().removeIf(count -> count == 0);
        repeatCounts.forEach((kind, count) ->
                warn.accept(kind + " (" + count + " more in the last minute)"));
        repeatCounts.replaceAll((key, value) -> 0L);
        if (overflowCount > 0) {
            warn.accept("refusals of other addresses or for other reasons were not logged ("
                    + overflowCount + " in the last minute)");
            overflowCount = 0;
        }
        if (!repeatCounts.isEmpty()) {
            reportScheduler.execute(this::logRepeatCounts);
        }
    }
}
