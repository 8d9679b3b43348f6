package kv.plugin.protocol.http2.grpc;

import java.util.concurrent.atomic.AtomicLong;

/// Limits the memory for responses that clients have not received yet, for all connections of a
/// port together. Thread-safe.
final class UnsentResponses {

    /// Size up to which responses are not counted. Each connection limits the number of its waiting
    /// responses.
    private static final int SMALL_BYTES = 16 << 10;

    /// A streamed message gets at most this part of the free memory, so that there is room for
    /// other clients.
    private static final int SHARE = 16;

    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();

    UnsentResponses(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Counts a response before it is queued. If no other response is counted, it may have any
    /// size.
    ///
    /// @return false if there is not enough memory, so that it must not be queued
    boolean add(int sizeBytes) {
        if (sizeBytes < SMALL_BYTES) {
            return true;
        }
        long before = bytes.getAndAdd(sizeBytes);
        if (before > 0 && before + sizeBytes > maxBytes) {
            bytes.addAndGet(-sizeBytes);
            return false;
        }
        return true;
    }

    /// Counts bytes of a streamed response that were queued, or were sent if negative.
    void queued(long change) {
        bytes.addAndGet(change);
    }

    /// Size that the next message of a streamed response should not exceed; 0 if there is no memory
    /// for any.
    ///
    /// @param begun whether a part was already sent. Such responses may exceed the limit by half,
    ///     so that new requests are refused before running responses are broken off.
    int roomBytes(boolean begun) {
        long free = maxBytes - bytes.get();
        long reserve = begun ? maxBytes / 2 : 0;
        return free <= -reserve ? 0 : Math.clamp(free / SHARE, SMALL_BYTES, Integer.MAX_VALUE);
    }

    /// Called when a counted response was sent or discarded.
    void remove(int sizeBytes) {
        if (sizeBytes >= SMALL_BYTES) {
            bytes.addAndGet(-sizeBytes);
        }
    }
}
