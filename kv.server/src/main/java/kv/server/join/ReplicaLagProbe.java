package kv.server.join;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kv.member.loop.Clock;

/// Measures how far a replica is behind, with one linearizable read at a time. A read that succeeds
/// proves that the replica has every write acknowledged before the read began. Heartbeats prove
/// less: they may have waited in buffers, and their commit index ends at the replica's own log. Any
/// thread.
final class ReplicaLagProbe implements AutoCloseable {

    private static final long PAUSE_MS = 1_000;
    private static final double NS_PER_SECOND = 1e9;

    private final Clock clock;
    private volatile OptionalLong provenNs = OptionalLong.empty();
    private volatile boolean closed;

    ReplicaLagProbe(Clock clock) {
        this.clock = clock;
    }

    /// Repeats the read in the background until the probe is closed.
    ///
    /// @param mayRead false while a read would be in vain, and only count as a failure
    void run(BooleanSupplier mayRead, Supplier<CompletableFuture<Void>> read) {
        if (closed) {
            return;
        }
        Runnable again = () -> run(mayRead, read);
        if (!mayRead.getAsBoolean()) {
            clock.after(PAUSE_MS, again);
            return;
        }
        long startNs = clock.nowNs();
        read.get().whenComplete((nothing, failure) -> {
            if (failure == null) {
                provenNs = OptionalLong.of(startNs);
            }
            clock.after(PAUSE_MS, again);
        });
    }

    /// An upper bound for the age of every write that the replica lacks; infinite until a read has
    /// succeeded.
    double lagSeconds() {
        OptionalLong proven = provenNs;
        return proven.isEmpty() ? Double.POSITIVE_INFINITY
                : (clock.nowNs() - proven.getAsLong()) / NS_PER_SECOND;
    }

    @Override
    public void close() {
        closed = true;
    }
}
