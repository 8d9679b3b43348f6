package kv.member.storage.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kv.member.config.RefusedStart;
import kv.transport.peer.SnapshotSink;

/// Stops a learner that keeps refusing snapshots or failing to store them, as with a small disk. A
/// leader of etcd sends the next snapshot at once, and would read and send its database without
/// end. A broken transfer does not count. Any thread.
final class LearnerSnapshotLimit {

    private static final int MAX_FAILURES = 3;

    private final AtomicInteger failuresInARow = new AtomicInteger();
    private final CompletableFuture<Throwable> reached = new CompletableFuture<>();

    /// Creates the files or the engine for a snapshot.
    interface SinkOpener {

        SnapshotSink open() throws IOException;
    }

    /// Completes with the reason to stop.
    CompletableFuture<Throwable> reached() {
        return reached;
    }

    /// Opens a sink, and counts the failures of the opening and of the sink.
    SnapshotSink open(SinkOpener opener) throws IOException {
        try {
            return watch(opener.open());
        } catch (IOException | RuntimeException | Error failure) {
            count(failure);
            throw failure;
        }
    }

    private SnapshotSink watch(SnapshotSink sink) {
        return new SnapshotSink() {
            @Override
            public void write(ByteBuffer bytes) throws IOException {
                countFailureOf(() -> sink.write(bytes));
            }

            @Override
            public void finish() throws IOException {
                countFailureOf(sink::finish);
                failuresInARow.set(0);
            }

            @Override
            public void abandon(String reason) {
                sink.abandon(reason);
            }
        };
    }

    private void countFailureOf(SnapshotLoadStep step) throws IOException {
        try {
            step.load();
        } catch (IOException | RuntimeException | Error failure) {
            count(failure);
            throw failure;
        }
    }

    /// Counts a failure that the next snapshot will probably have too.
    void count(Throwable failure) {
        if (failuresInARow.incrementAndGet() == MAX_FAILURES) {
            reached.complete(RefusedStart
                    .because("this learner cannot store the leader's snapshots", failure)
                    .advise("remove the cause of the error, and start this learner again"));
        }
    }
}
