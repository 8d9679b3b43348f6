package kv.api.spi.storage;

/// A read-only engine without rows: what [StorageProvider#openReadOnly] returns for a directory in
/// which nothing was committed. Any thread.
public final class EmptyEngine implements StorageEngine {

    private volatile boolean closed;

    /// Creates an open engine.
    public EmptyEngine() {
    }

    @Override
    public CommitPoint lastCommit() {
        requireOpen();
        return CommitPoint.NONE;
    }

    @Override
    public void commit(WriteBatch batch) {
        throw readOnly();
    }

    @Override
    public CommitPoint sync() {
        return lastCommit();
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        requireOpen();
        return null;
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        requireOpen();
    }

    @Override
    public StorageSnapshot snapshot() {
        requireOpen();
        return new Snapshot(new EmptyEngine());
    }

    @Override
    public Sizes sizes() {
        requireOpen();
        return new Sizes(0, 0);
    }

    @Override
    public void defragment() {
        throw readOnly();
    }

    @Override
    public void verify() {
        requireOpen();
    }

    @Override
    public void close() {
        closed = true;
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the engine is closed");
        }
    }

    private static IllegalStateException readOnly() {
        return new IllegalStateException("the engine is read-only");
    }

    private record Snapshot(EmptyEngine rows) implements StorageSnapshot {

        @Override
        public CommitPoint point() {
            return rows.lastCommit();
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
        public void close() {
            rows.close();
        }
    }
}
