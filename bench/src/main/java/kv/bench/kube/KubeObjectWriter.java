package kv.bench.kube;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Writes the Kubernetes objects of one kind round-robin, and verifies that no write is lost. Used
/// by one thread at a time.
final class KubeObjectWriter {

    private static final Duration EVENT_TIMEOUT = Duration.ofSeconds(30);

    private final KubeObjectStore store;
    private final KubeObjectKind kind;
    private final WriteEventMatcher matcher = new WriteEventMatcher();
    /// The revision of each object after its latest write. The object's next write waits for this
    /// future.
    private final List<CompletableFuture<Long>> revisions;
    private long writeCount;

    KubeObjectWriter(KubeObjectStore store, KubeObjectKind kind) {
        this.store = store;
        this.kind = kind;
        this.revisions = new ArrayList<>(
                Collections.nCopies(kind.objectCount, CompletableFuture.completedFuture(0L)));
        store.watch(kind, matcher::onWatchEvent);
    }

    /// Writes the next object.
    CompletableFuture<Long> writeNext() {
        if (revisions.isEmpty()) {
            return write(writeCount++, 0);
        }
        int number = (int) (writeCount++ % revisions.size());
        CompletableFuture<Long> before = revisions.get(number);
        CompletableFuture<Long> after = before.thenCompose(revision -> write(number, revision));
        revisions.set(number, after.exceptionallyCompose(failure -> before));
        return after;
    }

    private CompletableFuture<Long> write(long number, long expected) {
        return store.write(kind, number, expected)
                .thenCompose(revision -> {
                    if (revision > 0) {
                        return CompletableFuture.completedFuture(revision);
                    }
                    matcher.onConflict();
                    return store.write(kind, number, -revision);
                })
                .thenApply(revision -> {
                    if (revision <= 0) {
                        throw new IllegalStateException("somebody else writes the " + kind);
                    }
                    matcher.onWriteAcknowledged(revision);
                    return revision;
                })
                .whenComplete((revision, failure) -> {
                    if (failure != null) {
                        matcher.onWriteFailure();
                    }
                });
    }

    /// Fails unless the watch has reported every acknowledged write, and a list shows the latest
    /// revision of each object.
    void verify() throws InterruptedException {
        boolean certain = matcher.awaitAndVerify(kind, EVENT_TIMEOUT);
        if (!revisions.isEmpty()) {
            long acknowledged = revisions.stream().mapToLong(CompletableFuture::join).sum();
            long listed = store.list(kind).join();
            if (certain ? listed != acknowledged : listed < acknowledged) {
                throw new IllegalStateException(kind + ": a list lacks acknowledged writes");
            }
        }
    }
}
