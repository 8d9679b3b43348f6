package kv.plugin.storage.mapdb;

import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import kv.api.process.ResourceShortage;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.EngineGate;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.plugin.storage.mapdb.pages.DamagedFile;
import org.mapdb.DBException;

/// MapDB's tables on pages that are updated atomically. The engine's thread commits, syncs, takes
/// snapshots and closes; any thread may read or defragment.
///
/// - A commit changes copies of pages on the heap and then publishes them together. A read uses a
///   view of the newest commit, so it never sees a partial one.
/// - A sync writes the changed pages to disk through the journal. So does a commit after which they
///   exceed the write buffer. The disk always contains a complete commit, at least as new as the
///   last sync.
/// - A defragmentation copies the store to new files. Commits wait for it; running reads continue
///   on the old files. If the copy cannot be written, only the caller gets an error.
/// - When half of the pages are unused, commits make such a copy in steps; see [StoreRewriter].
///   A thread takes steps too, so that a store with few commits shrinks.
final class MapdbEngine implements StorageEngine {

    private static final int JOURNAL_BUFFERS = 4;

    private final Path directory;
    private final long flushBytes;
    private final EngineGate gate = new EngineGate("MapDB");
    /// Fair, so that a commit waits for at most one step of the background thread.
    private final ReentrantLock changes = new ReentrantLock(true);
    private final ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("kvd-mapdb-clean").daemon().factory());
    private final Set<MapdbSnapshot> snapshots = ConcurrentHashMap.newKeySet();
    private StoreRewriter rewriter;
    private volatile MapStore store;
    private volatile CommitPoint point;
    private volatile StorageException failure;
    private volatile boolean closing;
    private volatile long freeBytes = Long.MAX_VALUE;

    MapdbEngine(Path directory, StorageOptions options, Function<Long, MapStore> store) {
        this.directory = directory;
        this.flushBytes = options.writeBufferBytes();
        this.store = store.apply(journalBytes());
        rewriter = new StoreRewriter(this.store, flushBytes, directory.toFile()::getUsableSpace);
        point = this.store.point();
    }

    /// Starts the thread that looks for a running or due copy at this interval, and finishes it.
    /// If a step makes the engine unusable, the next call of the engine reports that failure.
    MapdbEngine copyInBackground(Duration interval) {
        try {
            background.scheduleWithFixedDelay(this::finishCopy,
                    interval.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS);
            return this;
        } catch (OutOfMemoryError noThread) {
            close();
            throw noThread;
        }
    }

    private void finishCopy() {
        var copying = new AtomicBoolean(true);
        while (copying.get() && !closing) {
            perform(() -> {
                rewriter.stepInBackground().ifPresent(this::switchTo);
                copying.set(rewriter.isCopying());
            });
        }
    }

    @Override
    public CommitPoint lastCommit() {
        enter().unlock();
        return point;
    }

    @Override
    public void commit(WriteBatch batch) {
        requireWritable();
        if (batch.sequence() != point.sequence() + 1) {
            throw new IllegalArgumentException(
                    "batch " + batch.sequence() + " cannot follow " + point);
        }
        perform(() -> {
            store.commit(batch);
            if (store.unflushedBytes() >= flushBytes) {
                store.flush();
            }
            rewriter.onCommit(batch).ifPresent(this::switchTo);
        });
        point = new CommitPoint(batch.sequence(), batch.consistentIndex());
    }

    @Override
    public CommitPoint sync() {
        perform(() -> store.flush());
        freeBytes = directory.toFile().getUsableSpace();
        return point;
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        byte[][] value = new byte[1][];
        read(view -> value[0] = view.get(table, key));
        return value[0];
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        read(view -> view.scan(table, from, to, visitor));
    }

    @Override
    public StorageSnapshot snapshot() {
        Lock passage = enter();
        try {
            MapdbSnapshot snapshot = new MapdbSnapshot(this, view());
            snapshots.add(snapshot);
            return snapshot;
        } catch (StorageException | DBException e) {
            throw fail(e);
        } finally {
            passage.unlock();
        }
    }

    /// The sizes after the last commit.
    @Override
    public Sizes sizes() {
        enter().unlock();
        return store.sizes();
    }

    @Override
    public OptionalLong releasedSequence() {
        return OptionalLong.of(lastCommit().sequence());
    }

    /// A free record is reused only for a value of its size, and only a copy frees the others.
    /// So room is missing if they are a third of the files, and the copy would not fit.
    @Override
    public Garbage garbage() {
        Sizes sizes = store.sizes();
        long unused = sizes.totalBytes() - sizes.inUseBytes();
        boolean much = unused > sizes.inUseBytes() / 2 + journalBytes();
        return new Garbage(unused,
                much ? Math.max(0, sizes.inUseBytes() + StoreRewriter.LOG_BYTES - freeBytes) : 0);
    }

    /// Copies the store and then switches to the copy. Only damage, or a failure while switching,
    /// makes this instance unusable.
    @Override
    public void defragment() {
        requireWritable();
        Lock passage = enterForChange();
        try {
            MapStore next = copy();
            perform(() -> switchTo(next));
        } finally {
            changes.unlock();
            passage.unlock();
        }
    }

    private void switchTo(MapStore next) {
        next.takeOver();
        MapStore old = store;
        store = next;
        rewriter = rewriter.successor(next);
        old.close();
    }

    private MapStore copy() {
        try {
            return rewriter.copyAll(() -> closing);
        } catch (DamagedFile | DBException e) {
            throw fail(e);
        } catch (StorageException e) {
            throw new StorageException("MapDB in " + directory + " was not defragmented and"
                    + " continues unchanged: " + e.getMessage(), e);
        }
    }

    @Override
    public void verify() {
        verify((done, total) -> true);
    }

    @Override
    public void verify(Progress progress) {
        perform(() -> store.verify(progress));
    }

    /// Flushes all changes before closing, so that the next start has no journal to replay.
    @Override
    public void close() {
        closing = true;
        try (background) {
            gate.close(this::release);
        }
    }

    /// Runs a read on the newest commit.
    void read(ViewReader reader) {
        Lock passage = enter();
        try {
            CommitView view = view();
            try {
                reader.read(view);
            } finally {
                view.release();
            }
        } catch (StorageException | DBException e) {
            throw fail(e);
        } finally {
            passage.unlock();
        }
    }

    /// Runs a read on the view of a snapshot.
    void read(MapdbSnapshot snapshot, ViewReader reader) {
        Lock passage = enter();
        try {
            reader.read(snapshot.held());
        } catch (StorageException | DBException e) {
            throw fail(e);
        } finally {
            passage.unlock();
        }
    }

    /// Returns a view of the newest commit. Tries again if a copy replaces the store in the
    /// meantime.
    private CommitView view() {
        CommitView view = store.view();
        while (view == null) {
            view = store.view();
        }
        return view;
    }

    void closed(MapdbSnapshot snapshot) {
        if (snapshots.remove(snapshot)) {
            snapshot.release();
        }
    }

    private void release() {
        try {
            rewriter.discard();
            if (failure == null) {
                store.flush();
            }
        } finally {
            snapshots.forEach(this::closed);
            store.close();
        }
    }

    private long journalBytes() {
        return JOURNAL_BUFFERS * flushBytes;
    }

    private void requireWritable() {
        enter().unlock();
        if (store.readOnly()) {
            throw new IllegalStateException("the MapDB engine is read-only");
        }
    }

    private Lock enter() {
        Lock passage = gate.enter();
        StorageException known = failure;
        if (known != null) {
            passage.unlock();
            throw known;
        }
        return passage;
    }

    /// Also takes the lock for changes. Its previous holder may have failed and left half a change.
    private Lock enterForChange() {
        Lock passage = enter();
        changes.lock();
        StorageException known = failure;
        if (known != null) {
            changes.unlock();
            passage.unlock();
            throw known;
        }
        return passage;
    }

    /// Runs a change. If it fails, the change may be incomplete, so the instance becomes unusable.
    private void perform(Runnable change) {
        Lock passage = enterForChange();
        try {
            change.run();
        } catch (RuntimeException | Error e) {
            throw fail(e);
        } finally {
            changes.unlock();
            passage.unlock();
        }
    }

    private StorageException fail(Throwable e) {
        String message = "MapDB in " + directory + " failed: " + e.getMessage();
        failure = e instanceof DBException && ResourceShortage.in(e).isEmpty()
                ? new DamagedStorage(message, e) : new StorageException(message, e);
        return failure;
    }

    /// A function that reads from a view.
    interface ViewReader {
        void read(CommitView view);
    }
}
