package kv.member.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The records that wait for one output of the log or the audit, in bounded memory. Adding a record
/// never waits for the output: a record that does not fit is dropped and counted. Any thread.
///
/// @param <T> the type of the records
public final class OutputQueue<T> implements AutoCloseable {
    /// The size limit of the queued records. The batch that is being written may take as much
    /// again.
    static final int MAX_BYTES = 512 << 10;
    /// How long a stopping member waits for an output to write the queued records.
    static final long FLUSH_TIMEOUT_MS = 2_000;
    private static final long CLOSE_TIMEOUT_MS = 1_000;

    private final Output<T> output;
    private final Executor threads;
    /// This object's lock guards this field and all below.
    private Batch<T> waiting = new Batch<>();
    /// The batch that is being written; null while the output is idle.
    private Batch<T> writing;
    private long lostCount;
    /// How many of the lost records the output has already reported in a loss note.
    private long reportedLostCount;
    private boolean failing;
    private boolean closed;

    /// The destination of the queued records. Its methods may block.
    ///
    /// @param <T> the type of the records
    public interface Output<T> {
        /// Writes the next records, oldest first. If it throws, they all count as lost.
        void write(List<T> records) throws IOException;

        /// Creates the record that reports to the output's reader how many records were lost.
        T lossNote(long records);

        /// Reports the first of a series of failed writes.
        void onFailure(Throwable failure);

        /// Closes the output. Called once, possibly while a write is blocked.
        default void close() {
            // nothing to release by default
        }
    }

    private static final class Batch<T> {
        private final List<T> records = new ArrayList<>();
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private long sizeBytes;
    }

    /// @param threads the executor on which the output is called
    public OutputQueue(Output<T> output, Executor threads) {
        this.output = output;
        this.threads = threads;
    }

    /// Adds a record, or counts it as lost. An empty queue takes a record of any size.
    ///
    /// @param important whether it may use the last quarter of the queue, which a flood of other
    ///     records cannot fill
    public void offer(T record, long sizeBytes, boolean important) {
        if (add(record, sizeBytes, important ? MAX_BYTES : MAX_BYTES / 4 * 3)) {
            try {
                threads.execute(() -> drain(this::write));
            } catch (VirtualMachineError noThread) {
                drain(records -> dropFailedRecords(records, noThread));
            }
        }
    }

    /// Queues a record, or counts it as lost if it does not fit.
    ///
    /// @return whether the output was idle, so that its writing task must be started
    private synchronized boolean add(T record, long sizeBytes, long limitBytes) {
        if (closed || waiting.sizeBytes > 0 && waiting.sizeBytes + sizeBytes > limitBytes) {
            lostCount++;
            return false;
        }
        waiting.records.add(record);
        waiting.sizeBytes += sizeBytes;
        return writing == null && takeNextBatch() != null;
    }

    /// Makes the queued records the batch that is being written, and returns it; null if there are
    /// none.
    private synchronized Batch<T> takeNextBatch() {
        writing = waiting.records.isEmpty() ? null : waiting;
        waiting = writing == null ? waiting : new Batch<>();
        return writing;
    }

    private synchronized Batch<T> currentBatch() {
        return writing;
    }

    private void drain(Consumer<List<T>> target) {
        for (Batch<T> batch = currentBatch(); batch != null; batch = takeNextBatch()) {
            target.accept(batch.records);
            batch.done.complete(null);
        }
    }

    private void write(List<T> records) {
        long unreported = unreportedLostCount();
        List<T> all = new ArrayList<>(records);
        if (unreported > 0) {
            all.addFirst(output.lossNote(unreported));
        }
        try {
            output.write(all);
            onWriteSuccess(unreported);
        } catch (IOException | RuntimeException | Error e) {
            dropFailedRecords(records, e);
        }
    }

    private void dropFailedRecords(List<T> records, Throwable failure) {
        if (countFailedWrite(records.size())) {
            output.onFailure(failure);
        }
    }

    private synchronized long unreportedLostCount() {
        return lostCount - reportedLostCount;
    }

    private synchronized void onWriteSuccess(long reported) {
        reportedLostCount += reported;
        failing = false;
    }

    /// Counts the records of a failed write as lost.
    ///
    /// @return whether this is the first failure after a successful write
    private synchronized boolean countFailedWrite(int records) {
        lostCount += records;
        boolean first = !failing;
        failing = true;
        return first;
    }

    /// The number of records that were lost since the start.
    public synchronized long lostCount() {
        return lostCount;
    }

    /// Waits until the output has got all records that are queued now, but no longer than the
    /// limit.
    public void await(long limitMs) {
        await(whenWritten(), limitMs);
    }

    static void await(CompletableFuture<Void> done, long limitMs) {
        if (!done.isDone()) {
            done.copy().completeOnTimeout(null, limitMs, TimeUnit.MILLISECONDS).join();
        }
    }

    /// Completes when the output has got all records that are queued now.
    synchronized CompletableFuture<Void> whenWritten() {
        return !waiting.records.isEmpty() ? waiting.done
                : writing != null ? writing.done : CompletableFuture.completedFuture(null);
    }

    /// Writes the remaining records and closes the output, each within a time limit.
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        await(FLUSH_TIMEOUT_MS);
        await(CompletableFuture.runAsync(output::close, threads), CLOSE_TIMEOUT_MS);
    }
}
