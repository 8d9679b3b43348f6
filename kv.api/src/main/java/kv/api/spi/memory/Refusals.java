package kv.api.spi.memory;

import java.util.Optional;
import java.util.function.Supplier;

/// Collects the refusals for lack of one resource, until the member reports them. Thread-safe.
public final class Refusals {

    private final Supplier<Optional<String>> findLargestHolder;
    private long count;
    private Optional<String> largestHolder = Optional.empty();

    /// The refusals between two calls of [Refusals#drain()].
    ///
    /// @param count their number
    /// @param largestHolder the client that held the most at the first refusal; empty if unknown
    public record Batch(long count, Optional<String> largestHolder) {
    }

    /// @param findLargestHolder is called only once for each batch, so it may visit all clients
    public Refusals(Supplier<Optional<String>> findLargestHolder) {
        this.findLargestHolder = findLargestHolder;
    }

    /// Counts a refusal. Finds the largest holder now, because a refused client may soon exit.
    public synchronized void record() {
        if (count++ == 0) {
            largestHolder = findLargestHolder.get();
        }
    }

    /// Returns the refusals since the last call, and forgets them.
    public synchronized Batch drain() {
        var batch = new Batch(count, largestHolder);
        count = 0;
        largestHolder = Optional.empty();
        return batch;
    }
}
