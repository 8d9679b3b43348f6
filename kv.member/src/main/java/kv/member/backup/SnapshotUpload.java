package kv.member.backup;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
import kv.member.storage.snapshot.SnapshotStreams;
import kv.store.bolt.BoltStream;
import kv.store.lease.RowsWithoutCheckpoints;
import kv.store.mvcc.StateSnapshot;

/// The upload of one storage engine snapshot to the target. It is closed if the target accepts no
/// data for a minute, because the engine cannot free deleted data while the snapshot is open. Any
/// thread.
final class SnapshotUpload implements AutoCloseable {

    private static final long STALL_MS = TimeUnit.NANOSECONDS.toMillis(SnapshotStreams.STALL_NS);

    private final Parts parts;
    private final StateSnapshot snapshot;
    private final BooleanSupplier canceled;
    private final Moment moment;
    private final Origin origin;
    private final AtomicBoolean moved = new AtomicBoolean();
    private volatile boolean closed;

    /// @param earliestMs the time of the history's end, which may be from a faster clock
    SnapshotUpload(Parts parts, StateSnapshot snapshot, Origin origin, long earliestMs,
            BooleanSupplier canceled) {
        this.parts = parts;
        this.snapshot = snapshot;
        this.canceled = canceled;
        this.origin = origin;
        moment = new Moment(snapshot.position().appliedIndex(), snapshot.position().revision(),
                Math.max(parts.nowMs(), earliestMs));
        parts.clock().after(STALL_MS, this::watch);
    }

    private void watch() {
        if (!closed && moved.getAndSet(false)) {
            parts.clock().after(STALL_MS, this::watch);
        } else {
            close();
        }
    }

    long index() {
        return moment.index();
    }

    /// Stores the snapshot. Blocks.
    Piece store(String history, long fingerprint) throws IOException {
        Piece piece = Piece.snapshot(history, moment, fingerprint);
        proceed();
        BoltStream file = BoltStream.of(new RowsWithoutCheckpoints(snapshot.rows()), () -> {
            proceed();
            return false;
        }).orElseThrow();
        parts.archive().writeSnapshot(piece, origin, file, this::proceed);
        return piece;
    }

    private void proceed() {
        moved.setRelease(true);
        if (closed) {
            throw new IllegalStateException("the target has taken no data for a minute");
        }
        if (canceled.getAsBoolean()) {
            throw new IllegalStateException("this member no longer writes the history");
        }
    }

    @Override
    public void close() {
        closed = true;
        snapshot.close();
    }
}
