package kv.bench.kube;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Writes the Kubernetes objects of one kind round-robin, and verifies that no write is lost. Used
/// by one thread at a time.
final class Resource {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final ObjectStore store;
    private final Kind kind;
    private final Ledger ledger = new Ledger();
    /// The revision of each object after its latest write. The object's next write waits for this
    /// future.
    private final List<CompletableFuture<Long>> revisions;
    private long written;

    Resource(ObjectStore store, Kind kind) {
        this.store = store;
        this.kind = kind;
        this.revisions = new ArrayList<>(
                Collections.nCopies(kind.objects, CompletableFuture.completedFuture(0L)));
        store.watch(kind, ledger::seen);
    }

    /// Writes the next object.
    CompletableFuture<Long> writeNext() {
        if (revisions.isEmpty()) {
            return write(written++, 0);
        }
        int number = (int) (written++ % revisions.size());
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
                    ledger.conflict();
                    return store.write(kind, number, -revision);
                })
                .thenApply(revision -> {
                    if (revision <= 0) {
                        throw new IllegalStateException("somebody else writes the " + kind);
                    }
                    ledger.acknowledged(revision);
                    return revision;
                })
                .whenComplete((revision, failure) -> {
                    if (failure != null) {
                        ledger.failed();
                    }
                });
    }

    /// Fails unless the watch has reported every acknowledged write, and a list shows the latest
    /// revision of each object.
    void verify() throws InterruptedException {
        boolean certain = ledger.settle(kind, PATIENCE);
        if (!revisions.isEmpty()) {
            long acknowledged = revisions.stream().mapToLong(CompletableFuture::join).sum();
            long listed = store.list(kind).join();
            if (certain ? listed != acknowledged : listed < acknowledged) {
                throw new IllegalStateException(kind + ": a list lacks acknowledged writes");
            }
        }
    }
}
