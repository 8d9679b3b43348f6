package kv.store.mvcc;

import java.util.concurrent.atomic.AtomicBoolean;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.store.rows.UnfinishedRevision;

/// A snapshot of the engine that calls back once when it is closed. It hides the rows of a revision
/// that a crash has left unfinished. Any thread.
final class CountedSnapshot implements StorageSnapshot {

    private final StorageSnapshot snapshot;
    private final StorageReads rows;
    private final Runnable onClose;
    private final AtomicBoolean open = new AtomicBoolean(true);

    CountedSnapshot(StorageSnapshot snapshot, Runnable onClose) {
        this.snapshot = snapshot;
        rows = UnfinishedRevision.hideIn(snapshot);
        this.onClose = onClose;
    }

    @Override
    public CommitPoint point() {
        return snapshot.point();
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        return rows.get(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        rows.scan(table, from, to, visitor);
    }

    @Override
    public void scanBriefly(Table table, byte[] from, byte[] to, BriefVisitor visitor) {
        rows.scanBriefly(table, from, to, visitor);
    }

    @Override
    public void scanSizes(Table table, byte[] from, SizeVisitor visitor) {
        rows.scanSizes(table, from, visitor);
    }

    @Override
    public void close() {
        if (open.compareAndSet(true, false)) {
            snapshot.close();
            onClose.run();
        }
    }
}
