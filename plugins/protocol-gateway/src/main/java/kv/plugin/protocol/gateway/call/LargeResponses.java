package kv.plugin.protocol.gateway.call;

import java.util.concurrent.atomic.AtomicLong;
import kv.api.KvException;
import kv.api.StatusCode;

/// Limits the memory for large responses on all connections together. Thread-safe.
public final class LargeResponses {

    /// Smaller responses are not counted.
    static final int SMALL_BYTES = 1 << 20;

    /// Memory that the conversion to JSON needs, as a multiple of the encoded message: the message
    /// itself, its decoded form, and the text in a buffer that grows by doubling.
    private static final int CONVERSION = 8;

    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();

    /// @param maxBytes the limit
    public LargeResponses(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Counts the memory for the conversion of a message.
    ///
    /// @return the counted bytes, for [#replace]
    /// @throws KvException if there is not enough
    long take(long messageBytes) {
        long needed = CONVERSION * messageBytes;
        if (bytes.addAndGet(needed) > maxBytes) {
            bytes.addAndGet(-needed);
            throw new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: the response needs too much"
                    + " memory as JSON; request fewer keys, or use gRPC");
        }
        return needed;
    }

    /// Counts `now` bytes instead of `before`.
    void replace(long before, long now) {
        bytes.addAndGet(now - before);
    }
}
