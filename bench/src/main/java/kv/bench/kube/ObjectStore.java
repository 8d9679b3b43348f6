package kv.bench.kube;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/// Where a [KubeLoad] keeps its objects. Thread-safe; no method waits for a response, unless it
/// says so.
public interface ObjectStore extends AutoCloseable {

    /// Objects in a page of a list.
    int PAGE = 200;

    /// Starts the only watch of a kind, and waits until no later write can escape it.
    ///
    /// @param changes receives the revision of each object that is created or changed
    void watch(Kind kind, LongConsumer changes);

    /// Writes an object if it has the expected revision.
    ///
    /// @param revision the expected revision; 0 creates the object
    /// @return the new revision, or the negated current one if that is not the expected one
    CompletableFuture<Long> write(Kind kind, long number, long revision);

    /// Reads all objects of a kind in pages.
    ///
    /// @return the sum of their revisions
    CompletableFuture<Long> list(Kind kind);

    /// Does the periodic work. Called once a second, by one thread.
    CompletableFuture<?> tick(long second);

    @Override
    void close();
}
