package kv.store.range;

import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.memory.MemoryBudget;

/// Counts the rows of one response, before they are read, in the memory of all responses. One
/// thread at a time.
///
/// A read cannot wait in the middle, because it holds a state and a thread. So if the memory is not
/// free, it ends with a [Shortage]; its caller waits with [#await] and then repeats it.
public final class ReadBudget implements AutoCloseable {

    /// A budget without a limit, for reads whose size is limited in another way.
    public static final ReadBudget UNLIMITED = new ReadBudget(null, Long.MAX_VALUE, 1);

    /// Heap memory that a row takes in addition to its bytes.
    static final int OBJECT_BYTES = 64;

    /// Maximum size of a response, whose length must fit into an `int`.
    private static final long MAX_BYTES = Integer.MAX_VALUE - (1L << 20);

    private final MemoryBudget.Reservation reservation;
    private final long maxBytes;
    private final int cost;
    private long used;
    private boolean mayWait = true;
    private boolean kept;

    /// Ends a read that must wait for memory.
    public static final class Shortage extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private Shortage() {
            super("a read must wait for memory", null, false, false);
        }
    }

    private ReadBudget(MemoryBudget.Reservation reservation, long maxBytes, int cost) {
        this.reservation = reservation;
        this.maxBytes = maxBytes;
        this.cost = cost;
    }

    /// Creates the budget of a read that can be repeated.
    ///
    /// @param client waiting clients take turns
    /// @param cost the memory that each byte of the response needs until its protocol counts it
    public static ReadBudget of(MemoryBudget shared, Object client, int cost) {
        return new ReadBudget(
                shared.reservation(client), Math.min(MAX_BYTES, shared.limitBytes()), cost);
    }

    /// Creates the budget of a read that cannot be repeated, see [#withoutWaiting].
    public static ReadBudget of(MemoryBudget shared) {
        return of(shared, shared, 1).withoutWaiting();
    }

    /// Begins a read that cannot be repeated. If it needs more than is reserved, it passes those
    /// that wait, and fails only when the memory is overdrawn.
    public ReadBudget withoutWaiting() {
        mayWait = false;
        used = 0;
        return this;
    }

    /// The size of the largest response.
    long maxBytes() {
        return maxBytes;
    }

    /// Counts memory for the response.
    ///
    /// @throws KvException if the response would be too large
    public void take(long more) {
        if (reservation != null && used + more > maxBytes) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: the response is larger than "
                    + (maxBytes >> 20) + " MiB; request fewer keys, or use RangeStream");
        }
        need(more);
    }

    /// Counts memory that the client cannot reduce, such as that of a single row. It is never too
    /// large.
    public void need(long more) {
        if (reservation == null) {
            return;
        }
        used += more;
        if (used <= MemoryBudget.FREE_BYTES || cost * used <= reservation.bytes()) {
            return;
        }
        // A little more than necessary, so that not every row takes the lock.
        long bytes = cost * used + reservation.bytes() / 8;
        if (mayWait && !reservation.tryGrow(bytes)) {
            throw new Shortage();
        }
        if (!mayWait && !reservation.overdraw(bytes)) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: other large responses"
                    + " need the memory; try again, request fewer keys, or use RangeStream");
        }
    }

    /// Waits after a [Shortage] until there is memory for what the read has counted, and for twice
    /// what it had, so that it is repeated only a few times.
    public void await(Executor loop, Runnable repeat) {
        long bytes = Math.max(cost * used, 2 * reservation.bytes());
        used = 0;
        reservation.await(bytes, loop, repeat);
    }

    /// Ends [#await]. Any thread.
    ///
    /// @return false if it is too late, so that the read is repeated
    public boolean cancel() {
        return reservation.cancel();
    }

    /// Whether the read has counted so much that it holds shared memory.
    boolean counts() {
        return used > MemoryBudget.FREE_BYTES;
    }

    /// Keeps the memory beyond the read. The caller must close the budget.
    void keep() {
        kept = true;
    }

    /// Whether the read has left memory that its caller must release.
    public boolean mustClose() {
        return !kept && reservation != null && reservation.bytes() > 0;
    }

    /// Releases the memory. Any thread.
    @Override
    public void close() {
        if (reservation != null && reservation.bytes() > 0) {
            reservation.close();
        }
    }
}
