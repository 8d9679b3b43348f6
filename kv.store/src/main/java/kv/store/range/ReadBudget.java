package kv.store.range;

import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.memory.MemoryBudget;

/// Limits the memory for the rows of one response. Confined to one thread.
///
/// The largest response may use the member's whole share for responses, in which all of them
/// count. Closing a budget releases its part.
public final class ReadBudget implements AutoCloseable {

    /// A budget without a limit, for reads whose size is limited in another way.
    public static final ReadBudget UNLIMITED =
            new ReadBudget(Long.MAX_VALUE, new MemoryBudget(Long.MAX_VALUE));

    /// Maximum size of a response, whose length must fit into an `int`.
    private static final long MAX_BYTES = Integer.MAX_VALUE - (1L << 20);
    /// Heap memory that a row takes in addition to its bytes.
    static final int OBJECT_BYTES = 64;
    /// Shared memory is reserved in steps of this size, so that small responses need not reserve
    /// any.
    private static final long STEP_BYTES = 1 << 20;

    private final long bytes;
    private final MemoryBudget shared;
    private long used;
    private long taken;
    private long earlier;

    ReadBudget(long bytes, MemoryBudget shared) {
        this.bytes = bytes;
        this.shared = shared;
    }

    /// Creates the budget of a response that may use all of the shared memory.
    public static ReadBudget of(MemoryBudget shared) {
        return new ReadBudget(Math.min(MAX_BYTES, shared.limitBytes()), shared);
    }

    /// The size of the largest response.
    long maxBytes() {
        return bytes;
    }

    /// Creates the budget of the next response, while this one is still in memory. Closing the new
    /// budget releases both parts.
    public ReadBudget next() {
        ReadBudget next = new ReadBudget(bytes, shared);
        next.earlier = earlier + taken;
        return next;
    }

    /// Counts memory for the response.
    ///
    /// @throws KvException if the response would be too large
    void take(long more) {
        if (bytes == Long.MAX_VALUE) {
            return;
        }
        used += more;
        if (used > bytes) {
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: the response is larger than "
                    + (bytes >> 20) + " MiB; request fewer keys, or use RangeStream");
        }
        while (used - taken > STEP_BYTES) {
            if (!shared.tryTake(STEP_BYTES)) {
                throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: other large responses"
                        + " need the memory; try again, request fewer keys, or use RangeStream");
            }
            taken += STEP_BYTES;
        }
    }

    @Override
    public void close() {
        shared.release(taken + earlier);
        taken = 0;
        earlier = 0;
    }
}
