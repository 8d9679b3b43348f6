package kv.store.range;

import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.memory.MemoryBudget;

/// Reserves memory for the rows of one response, before they are read, in the budget that all
/// responses share. One thread at a time.
///
/// A read cannot wait in the middle, because it holds a state and a thread. So if the memory is not
/// free, it ends with a [MustWaitForMemory]; its caller waits with [#await] and then repeats it.
public final class ReadBudget implements AutoCloseable {

    /// A budget without a limit, for reads whose size is limited in another way.
    public static final ReadBudget UNLIMITED = new ReadBudget(null, Long.MAX_VALUE, 1);

    /// Heap memory that a row takes in addition to its bytes.
    static final int ROW_OVERHEAD_BYTES = 64;

    /// Maximum size of a response, whose length must fit into an `int`.
    private static final long MAX_BYTES = Integer.MAX_VALUE - (1L << 20);

    private final MemoryBudget.Reservation reservation;
    private final long maxBytes;
    private final int memoryPerByte;
    private long countedBytes;
    private boolean mayWait = true;
    private boolean keptBeyondRead;

    /// Aborts a read for which there is not enough free memory. The caller waits for the memory and
    /// repeats the read.
    public static final class MustWaitForMemory extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private MustWaitForMemory() {
            super("a read must wait for memory", null, false, false);
        }
    }

    private ReadBudget(MemoryBudget.Reservation reservation, long maxBytes, int memoryPerByte) {
        this.reservation = reservation;
        this.maxBytes = maxBytes;
        this.memoryPerByte = memoryPerByte;
    }

    /// Creates the budget of a read that can be repeated.
    ///
    /// @param client identifies the client, so that waiting clients are served round-robin
    /// @param cost the bytes of memory that each byte of the response needs until its protocol
    ///     counts it
    public static ReadBudget of(MemoryBudget shared, Object client, int cost) {
        return new ReadBudget(
                shared.reservation(client), Math.min(MAX_BYTES, shared.limitBytes()), cost);
    }

    /// Creates the budget of a read that cannot be repeated, see [#withoutWaiting].
    public static ReadBudget of(MemoryBudget shared) {
        return of(shared, shared, 1).withoutWaiting();
    }

    /// Begins a read that cannot be repeated. If the read needs more than is reserved, it overtakes
    /// waiting reads, and fails only when the shared budget is overdrawn.
    public ReadBudget withoutWaiting() {
        mayWait = false;
        countedBytes = 0;
        return this;
    }

    /// The maximum size of a response.
    long maxBytes() {
        return maxBytes;
    }

    /// Reserves `more` additional bytes for the response.
    ///
    /// @throws KvException if the response would be too large
    public void take(long more) {
        if (reservation != null && countedBytes + more > maxBytes) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: the response is larger than "
                    + (maxBytes >> 20) + " MiB; request fewer keys, or use RangeStream");
        }
        takeUncapped(more);
    }

    /// Reserves memory that the client cannot reduce, such as that of a single row. The maximum
    /// size of a response does not apply.
    public void takeUncapped(long more) {
        if (reservation == null) {
            return;
        }
        countedBytes += more;
        if (countedBytes <= MemoryBudget.FREE_BYTES
                || memoryPerByte * countedBytes <= reservation.bytes()) {
            return;
        }
        // Reserve a little more than necessary, so that not every row takes the lock.
        long bytes = memoryPerByte * countedBytes + reservation.bytes() / 8;
        if (mayWait && !reservation.tryGrow(bytes)) {
            throw new MustWaitForMemory();
        }
        if (!mayWait && !reservation.overdraw(bytes)) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: other large responses"
                    + " need the memory; try again, request fewer keys, or use RangeStream");
        }
    }

    /// Queues for memory after a [MustWaitForMemory], and then runs `repeat`. It asks for what the
    /// read has counted, and at least twice what it held, so that the read is repeated only a few
    /// times.
    public void await(Executor loop, Runnable repeat) {
        long bytes = Math.max(memoryPerByte * countedBytes, 2 * reservation.bytes());
        countedBytes = 0;
        reservation.await(bytes, loop, repeat);
    }

    /// Cancels the wait that [#await] has begun. Any thread.
    ///
    /// @return false if the memory was already granted, so that the read is repeated anyway
    public boolean cancel() {
        return reservation.cancel();
    }

    /// Whether the read has counted more than [MemoryBudget#FREE_BYTES], so that it holds memory of
    /// the shared budget.
    boolean holdsSharedMemory() {
        return countedBytes > MemoryBudget.FREE_BYTES;
    }

    /// Keeps the memory reserved after the read has returned. Whoever calls this must close the
    /// budget.
    void keepBeyondRead() {
        keptBeyondRead = true;
    }

    /// Whether the read has left memory that its caller must release.
    public boolean mustClose() {
        return !keptBeyondRead && reservation != null && reservation.bytes() > 0;
    }

    /// Releases the memory. Any thread.
    @Override
    public void close() {
        if (reservation != null && reservation.bytes() > 0) {
            reservation.close();
        }
    }
}
