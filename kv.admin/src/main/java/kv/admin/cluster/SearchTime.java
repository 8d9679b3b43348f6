package kv.admin.cluster;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// The time for a search that a page repeats by itself. Stateless.
public final class SearchTime {

    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(3);

    private SearchTime() {
    }

    /// Starts the time, and returns whether it is up.
    public static BooleanSupplier start() {
        long startNs = System.nanoTime();
        return () -> System.nanoTime() - startNs > LIMIT_NS;
    }
}
