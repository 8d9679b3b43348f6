package kv.plugin.storage.heap;

import java.util.OptionalLong;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;

/// Tables on the heap. The committing thread (`kvd-engine`) builds the next [HeapState] and
/// publishes it with a volatile write. Each read uses one state.
///
/// - States are immutable, so commits do not affect running reads, and closing need not wait for
///   them.
/// - Nothing is durable: [#sync()] returns [CommitPoint#NONE].
public final class HeapEngine implements StorageEngine {

    private volatile HeapState state;
    private volatile boolean closed;

    /// @param state the initial content. To simulate a crash, tests pass an older state
    public HeapEngine(HeapState state) {
        this.state = state;
    }

    /// The state after the last commit. Also available when the engine is closed.
    public HeapState state() {
        return state;
    }

    @Override
    public CommitPoint lastCommit() {
        return opened().point();
    }

    @Override
    public void commit(WriteBatch batch) {
        state = opened().after(batch);
    }

    @Override
    public CommitPoint sync() {
        opened();
        return CommitPoint.NONE;
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        return opened().rows(table).get(key);
    }

    @Override
    public byte[] getIfCached(Table table, byte[] key) {
        return get(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        opened().rows(table).scan(from, to, visitor);
    }

    @Override
    public StorageSnapshot snapshot() {
        return new Snapshot(opened());
    }

    @Override
    public Sizes sizes() {
        long bytes = opened().sizeBytes();
        return new Sizes(bytes, bytes);
    }

    @Override
    public OptionalLong releasedSequence() {
        return OptionalLong.of(lastCommit().sequence());
    }

    @Override
    public void defragment() {
        opened();
    }

    @Override
    public void verify() {
        opened();
    }

    @Override
    public void close() {
        closed = true;
    }

    private HeapState opened() {
        if (closed) {
            throw new IllegalStateException("the heap engine is closed");
        }
        return state;
    }

    /// A snapshot of the tables. It becomes invalid when it or the engine is closed.
    private final class Snapshot implements StorageSnapshot {

        private final HeapState kept;
        private volatile boolean released;

        Snapshot(HeapState kept) {
            this.kept = kept;
        }

        @Override
        public CommitPoint point() {
            return kept().point();
        }

        @Override
        public byte[] get(Table table, byte[] key) {
            return kept().rows(table).get(key);
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            kept().rows(table).scan(from, to, visitor);
        }

        @Override
        public void close() {
            released = true;
        }

        private HeapState kept() {
            opened();
            if (released) {
                throw new IllegalStateException("the snapshot is closed");
            }
            return kept;
        }
    }
}
