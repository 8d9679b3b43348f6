package kv.store.watch.event;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import kv.api.spi.storage.Slice;
import kv.store.index.Hit;
import kv.store.range.InconsistentStore;
import kv.store.range.KeyReads;
import kv.store.range.Pins;
import kv.store.rows.RowSource;
import kv.store.schema.RevisionKey;

/// Reads previous key-value pairs from disk for all event loops. Any thread.
///
/// Event loops that ask for the same pair share one read. An event loop that asks after the read
/// finds the pair in the value cache. Pairs that pile up are read together, so that the engine can
/// wait for several at once.
public final class PrevReader {

    private static final int BATCH_ROWS = 32;
    private static final int BATCH_BYTES = 256 << 10;

    private final Executor threads;
    /// The reads that are queued or running. This object's lock guards all mutable fields.
    private final Map<RowId, Read> unfinished = new HashMap<>();
    private final Queue<Read> queue = new ArrayDeque<>();

    /// @param pins distinguishes the states before and after a snapshot
    private record RowId(Pins pins, long main, long sub) {
    }

    private record Read(RowId id, int sizeBytes, long pinnedRevision, RowSource rows,
            CompletableFuture<Slice> result) {
    }

    /// @param threads may block on the disk
    public PrevReader(Executor threads) {
        this.threads = threads;
    }

    /// Starts to read a pair that is not in the state's pending batches.
    ///
    /// @param revision a revision at which the pair was live; it is pinned during the read
    /// @return the encoded pair; null if the revision cannot be pinned
    CompletableFuture<Slice> read(KeyReads state, Hit pair, long revision) {
        RowId id = new RowId(state.pins(), pair.main(), pair.sub());
        Read read;
        boolean first;
        synchronized (this) {
            if (unfinished.get(id) instanceof Read shared) {
                return shared.result();
            }
            if (!state.pins().pin(revision)) {
                return null;
            }
            read = new Read(id, pair.rowBytes(), revision, state.rows().withoutBatches(),
                    new CompletableFuture<>());
            unfinished.put(id, read);
            first = queue.isEmpty();
            queue.add(read);
        }
        if (first) {
            startTask();
        }
        return read.result();
    }

    /// While the queue has reads, exactly one task is on its way to take the next batch.
    private void startTask() {
        try {
            threads.execute(this::readBatch);
        } catch (RejectedExecutionException stopped) {
            List<Read> refused;
            synchronized (this) {
                refused = List.copyOf(queue);
                queue.clear();
            }
            finish(refused);
        }
    }

    private void readBatch() {
        List<Read> batch = new ArrayList<>();
        if (takeBatch(batch)) {
            startTask();
        }
        try {
            load(batch);
        } catch (IllegalStateException closed) {
            if (!batch.getFirst().id().pins().retired()) {
                throw closed;
            }
        } finally {
            finish(batch);
        }
    }

    /// Moves the next reads of one state from the queue to `batch`.
    ///
    /// @return whether the queue has further reads
    private synchronized boolean takeBatch(List<Read> batch) {
        Pins pins = queue.element().id().pins();
        long bytes = 0;
        while (!queue.isEmpty() && queue.element().id().pins() == pins
                && batch.size() < BATCH_ROWS && bytes < BATCH_BYTES) {
            bytes += queue.element().sizeBytes();
            batch.add(queue.remove());
        }
        return !queue.isEmpty();
    }

    private static void load(List<Read> batch) {
        List<byte[]> rowKeys = new ArrayList<>(batch.size());
        batch.forEach(read -> rowKeys.add(RevisionKey.of(read.id().main(), read.id().sub())));
        Slice[] rows = batch.getFirst().rows().findAll(rowKeys, 0);
        for (int i = 0; i < rows.length; i++) {
            Read read = batch.get(i);
            // The length of the response was computed from the index.
            if (rows[i] == null || rows[i].length() != read.sizeBytes()) {
                throw InconsistentStore.missingRow(read.id().main(), read.id().sub());
            }
            read.result().complete(rows[i]);
        }
    }

    /// Releases the pins, and fails the reads that have no result.
    private void finish(List<Read> batch) {
        synchronized (this) {
            batch.forEach(read -> unfinished.remove(read.id()));
        }
        for (Read read : batch) {
            read.id().pins().unpin(read.pinnedRevision());
            read.result().cancel(false);
        }
    }
}
