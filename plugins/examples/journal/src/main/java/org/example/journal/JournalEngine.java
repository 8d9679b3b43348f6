package org.example.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;

/// Keeps [ImmutableRows] and their [Journal] in step. Methods that write are synchronized; reads
/// use the state of the last commit.
final class JournalEngine implements StorageEngine {

    private final Path path;
    private final int growthFactor;
    private final FileChannel lock;
    private volatile Journal journal;
    private volatile State state = new State(CommitPoint.NONE, ImmutableRows.NONE);
    private volatile IOException failure;
    private volatile boolean closed;

    private record State(CommitPoint point, ImmutableRows rows) {
    }

    private interface FileWork {
        void run() throws IOException;
    }

    private JournalEngine(Path directory, int growthFactor) throws IOException {
        this.path = directory.resolve("rows.journal");
        this.growthFactor = growthFactor;
        this.lock = FileChannel.open(directory.resolve("lock"),
                StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    static JournalEngine open(Path directory, int growth) throws IOException {
        JournalEngine engine = new JournalEngine(directory, growth);
        try {
            engine.perform(engine::load);
            return engine;
        } catch (StorageException e) {
            engine.close();
            throw e;
        }
    }

    private void load() throws IOException {
        try {
            if (lock.tryLock() == null) {
                throw new IOException("it is in use by another process");
            }
        } catch (OverlappingFileLockException e) {
            throw new IOException("it is in use by this process", e);
        }
        if (Files.exists(path)) {
            journal = new Journal(path);
            CommitPoint point = journal.replay(
                    change -> state = new State(state.point(), change.applyTo(state.rows())));
            state = new State(point, state.rows());
        } else {
            switchTo(writeDraft());
        }
    }

    @Override
    public CommitPoint lastCommit() {
        return state().point();
    }

    @Override
    public synchronized void commit(WriteBatch batch) {
        if (batch.sequence() != lastCommit().sequence() + 1) {
            throw new IllegalArgumentException("batch " + batch.sequence() + " is out of order");
        }
        perform(() -> {
            ImmutableRows rows = state.rows();
            for (RowChange change : RowChange.of(batch)) {
                journal.append(change);
                rows = change.applyTo(rows);
            }
            state = new State(new CommitPoint(batch.sequence(), batch.consistentIndex()), rows);
        });
    }

    @Override
    public synchronized CommitPoint sync() {
        perform(() -> {
            if (journal.sizeBytes() > growthFactor * state.rows().bytes() + (1 << 20)) {
                switchTo(writeDraft());
            } else {
                journal.sync(state.point());
            }
        });
        return lastCommit();
    }

    @Override
    public synchronized void defragment() {
        state();
        try {
            Journal draft = writeDraft();
            perform(() -> switchTo(draft));
        } catch (IOException e) {
            // The old file is untouched, so the engine remains usable.
            throw new StorageException("cannot write " + draftPath() + ": " + e.getMessage(), e);
        }
    }

    /// Writes and syncs a new file with only the current rows.
    private Journal writeDraft() throws IOException {
        Files.deleteIfExists(draftPath());
        Journal draft = new Journal(draftPath());
        try {
            for (Map.Entry<byte[], byte[]> row : state.rows().map().entrySet()) {
                draft.append(new RowChange(true, row.getKey(), row.getValue()));
            }
            draft.sync(state.point());
            return draft;
        } catch (IOException e) {
            draft.close();
            Files.delete(draftPath());
            throw e;
        }
    }

    /// Replaces the journal by the draft. The rename is durable only once the directory is synced.
    private void switchTo(Journal draft) throws IOException {
        try (Journal _ = journal; FileChannel directory = FileChannel.open(path.getParent())) {
            journal = draft;
            Files.move(draftPath(), path, StandardCopyOption.ATOMIC_MOVE);
            directory.force(true);
        }
    }

    private Path draftPath() {
        return path.resolveSibling("draft");
    }

    @Override
    public byte[] get(Table table, byte[] key) {
        return state().rows().get(table, key);
    }

    @Override
    public byte[] getIfCached(Table table, byte[] key) {
        return get(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        state().rows().scan(table, from, to, visitor);
    }

    @Override
    public StorageSnapshot snapshot() {
        State kept = state();
        return new StorageSnapshot() {
            @Override
            public CommitPoint point() {
                return kept.point();
            }

            @Override
            public byte[] get(Table table, byte[] key) {
                state();
                return kept.rows().get(table, key);
            }

            @Override
            public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
                state();
                kept.rows().scan(table, from, to, visitor);
            }

            @Override
            public void close() {
                // The garbage collector frees the rows.
            }
        };
    }

    @Override
    public Sizes sizes() {
        long inUse = state().rows().bytes();
        return new Sizes(Math.max(inUse, journal.sizeBytes()), inUse);
    }

    @Override
    public synchronized void verify() {
        perform(() -> {
            try (Journal again = new Journal(path)) {
                again.replay(_ -> { });
            }
        });
    }

    @Override
    public synchronized void close() {
        closed = true;
        try (lock; Journal _ = journal) {
            // Commits after the last sync may be lost: the member's log has them.
        } catch (IOException e) {
            throw new StorageException("cannot close " + path, e);
        }
    }

    /// Throws if the engine is closed or has failed.
    private State state() {
        if (closed) {
            throw new IllegalStateException("the journal engine is closed");
        }
        if (failure != null) {
            throw new StorageException(path + ": " + failure, failure);
        }
        return state;
    }

    /// After a failed write nobody knows what the file contains, so the failure is final.
    private void perform(FileWork work) {
        state();
        try {
            work.run();
        } catch (IOException e) {
            failure = e;
            state();
        }
    }
}
