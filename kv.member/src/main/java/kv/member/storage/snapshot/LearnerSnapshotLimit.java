package kv.member.storage.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kv.member.config.RefusedStart;
import kv.transport.peer.SnapshotSink;

/// Stops a learner that keeps failing to store snapshots, usually because its disk is too small. A
/// leader of etcd sends the next snapshot at once, and would read and send its database without
/// end. A broken transfer does not count. Any thread.
final class LearnerSnapshotLimit {

    private static final int MAX_FAILURES = 3;

    private final AtomicInteger failuresInARow = new AtomicInteger();
    private final CompletableFuture<Throwable> reached = new CompletableFuture<>();

    /// Completes with the reason to stop.
    CompletableFuture<Throwable> reached() {
        return reached;
    }

    /// Returns a sink that counts the failures of the given sink.
    SnapshotSink watch(SnapshotSink sink) {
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
            if (failuresInARow.incrementAndGet() == MAX_FAILURES) {
                reached.complete(RefusedStart
                        .because("this learner cannot store the leader's snapshots", failure)
                        .advise("remove the cause of the error, and start this learner again"));
            }
            throw failure;
        }
    }
}
