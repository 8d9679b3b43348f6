package kv.member.service.auth.plugin;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import kv.member.loop.Clock;

/// Tracks the open streams whose token a plugin has checked. While there are any, it checks them
/// once a second, and ends those whose token is no longer valid. Any thread.
final class TokenStreamMonitor {

    private static final long CHECK_INTERVAL_MS = 1_000;

    private final Clock clock;
    private final Predicate<String> isTokenValid;
    /// Maps the action that ends a stream to the stream's token.
    private final Map<Runnable, String> tokens = new ConcurrentHashMap<>();
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /// @param isTokenValid whether a token is still valid
    TokenStreamMonitor(Clock clock, Predicate<String> isTokenValid) {
        this.clock = clock;
        this.isTokenValid = isTokenValid;
    }

    /// @param end ends the stream, and is also its key for [#remove]
    void add(String token, Runnable end) {
        tokens.put(end, token);
        schedule();
    }

    void remove(Runnable end) {
        tokens.remove(end);
    }

    /// The tokens of the streams that are open now.
    Set<String> tokens() {
        return new HashSet<>(tokens.values());
    }

    private void schedule() {
        if (!tokens.isEmpty() && scheduled.compareAndSet(false, true)) {
            clock.after(CHECK_INTERVAL_MS, this::endInvalid);
        }
    }

    private void endInvalid() {
        try {
            tokens.forEach((end, token) -> {
                if (!isTokenValid.test(token) && tokens.remove(end) != null) {
                    end.run();
                }
            });
        } finally {
            scheduled.set(false);
            schedule();
        }
    }
}
