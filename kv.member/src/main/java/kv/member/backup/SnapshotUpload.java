package kv.member.backup;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.PieceOrigin;
import kv.member.storage.snapshot.SnapshotStreams;
import kv.store.bolt.BoltStream;
import kv.store.lease.RowsWithoutCheckpoints;
import kv.store.mvcc.StateSnapshot;

/// The upload of one storage engine snapshot to the target. It is closed if the target accepts no
/// data for a minute, because the engine cannot free deleted data while the snapshot is open. Any
/// thread.
final class SnapshotUpload implements AutoCloseable {

    private static final long STALL_MS = TimeUnit.NANOSECONDS.toMillis(SnapshotStreams.STALL_NS);

    private final BackupDependencies dependencies;
    private final StateSnapshot snapshot;
    private final BooleanSupplier canceled;
    private final BackupMoment moment;
    private final PieceOrigin origin;
    private final AtomicBoolean madeProgress = new AtomicBoolean();
    private volatile boolean closed;

    /// @param earliestMs the time of the history's end, which may be from a faster clock
    SnapshotUpload(BackupDependencies dependencies, StateSnapshot snapshot, PieceOrigin origin,
            long earliestMs, BooleanSupplier canceled) {
        this.dependencies = dependencies;
        this.snapshot = snapshot;
        this.canceled = canceled;
        this.origin = origin;
        moment = new BackupMoment(snapshot.position().appliedIndex(),
                snapshot.position().revision(), Math.max(dependencies.nowMs(), earliestMs));
        dependencies.clock().after(STALL_MS, this::checkForStall);
    }

    private void checkForStall() {
        if (!closed && madeProgress.getAndSet(false)) {
            dependencies.clock().after(STALL_MS, this::checkForStall);
        } else {
            close();
        }
    }

    long index() {
        return moment.index();
    }

    /// Stores the snapshot. Blocks.
    BackupPiece store(String history, long fingerprint) throws IOException {
        BackupPiece piece = BackupPiece.snapshot(history, moment, fingerprint);
        onProgress();
        BoltStream file = BoltStream.of(new RowsWithoutCheckpoints(snapshot.rows()), () -> {
            onProgress();
            return false;
        }).orElseThrow();
        dependencies.archive().writeSnapshot(piece, origin, file, this::onProgress);
        return piece;
    }

    private void onProgress() {
        madeProgress.setRelease(true);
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
