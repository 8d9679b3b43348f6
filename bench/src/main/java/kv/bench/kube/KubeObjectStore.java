package kv.bench.kube;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/// The store in which a [KubeLoad] keeps its Kubernetes objects. Thread-safe; methods do not wait
/// for a response unless their comment says so.
public interface KubeObjectStore extends AutoCloseable {

    /// Maximum number of objects in one page of a list.
    int OBJECTS_PER_PAGE = 200;

    /// Starts the only watch of a kind of object, and waits until it is sure to see all later
    /// writes.
    ///
    /// @param changes receives the revision of each object that is created or changed
    void watch(KubeObjectKind kind, LongConsumer changes);

    /// Writes an object if it has the expected revision.
    ///
    /// @param revision the expected revision; 0 creates the object
    /// @return the new revision; after a conflict, the object's current revision, negated
    CompletableFuture<Long> write(KubeObjectKind kind, long number, long revision);

    /// Reads all objects of a kind in pages.
    ///
    /// @return the sum of the objects' revisions
    CompletableFuture<Long> list(KubeObjectKind kind);

    /// Does the store's periodic work, such as reopening watches. Called once a second, by one
    /// thread.
    CompletableFuture<?> tick(long second);

    @Override
    void close();
}
