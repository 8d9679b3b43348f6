package kv.server.join;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kv.member.log.Log;
import kv.member.loop.Clock;

/// Repeats the rounds of a join with backoff, and logs what blocks them. One thread runs the
/// rounds; any thread may close.
final class JoinRetryLoop implements AutoCloseable {

    private static final Log LOG = Log.of(JoinRetryLoop.class);
    private static final long MIN_PAUSE_MS = 50;
    private static final long MAX_PAUSE_MS = 1_000;
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final Clock clock;
    private final Set<String> loggedReasons = new HashSet<>();
    private long loggedSinceNs;
    private volatile boolean closed;

    JoinRetryLoop(Clock clock) {
        this.clock = clock;
        loggedSinceNs = clock.nowNs();
    }

    /// Runs rounds until one has a result.
    ///
    /// @param waiting receives the obstacle of each blocked round
    /// @throws CancellationException once this loop is closed
    <T> T runUntilResult(Supplier<Optional<T>> round, Consumer<JoinObstacle> waiting) {
        long pauseMs = MIN_PAUSE_MS;
        while (!closed) {
            try {
                Optional<T> result = round.get();
                if (result.isPresent()) {
                    return result.get();
                }
                pauseMs = MIN_PAUSE_MS;
            } catch (JoinObstacle obstacle) {
                log(obstacle);
                waiting.accept(obstacle);
                pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
            }
            clock.delay(pauseMs);
        }
        throw new CancellationException("the server was closed while it joined");
    }

    /// Logs each distinct obstacle once per interval. Numbers in its message are ignored in the
    /// comparison, because they change with progress.
    private void log(JoinObstacle obstacle) {
        if (clock.nowNs() - loggedSinceNs > LOG_INTERVAL_NS) {
            loggedSinceNs = clock.nowNs();
            loggedReasons.clear();
        }
        if (!closed && loggedReasons.add(obstacle.getMessage().replaceAll(" [0-9]+", ""))) {
            LOG.warn("the join waits", "reason", obstacle.getMessage(),
                    "next-step", "if this lasts, " + obstacle.nextStep());
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        closed = true;
    }
}
