package kv.plugin.protocol.gateway.call;

import java.util.Optional;
import kv.api.spi.memory.MemoryBudget;

/// The memory for the JSON of large responses. Thread-safe.
///
/// @param memory counts all responses of the member
/// @param collectingRoom limits the responses that are collected from their parts
/// @param stallMs how long a client may read nothing of a response that is held here
public record ResponseBuffers(MemoryBudget memory, MemoryBudget collectingRoom, long stallMs) {

    private static final long STALL_MS = 60_000;
    /// The most that the names, quotes and numbers of a key add to its JSON.
    private static final int KEY_OVERHEAD_BYTES = 176;
    private static final int HEADER_BYTES = 1_024;

    /// Gives collected responses a quarter of the memory. They hold it while their next part waits
    /// for memory, and the budget grants any wish when no more than a quarter is in use.
    public ResponseBuffers(MemoryBudget memory) {
        this(memory, new MemoryBudget(memory.limitBytes() / 4), STALL_MS);
    }

    /// Reserves room to collect a response; empty if there is too little.
    ///
    /// @param sizeBytes the length of the encoded message
    /// @param keyCount at least the number of its keys
    Optional<PiecewiseBody> tryCollect(long sizeBytes, long keyCount) {
        long mostBytes = Math.min(GatewayCall.CONVERSION * sizeBytes,
                sizeBytes / 3 * 4 + keyCount * KEY_OVERHEAD_BYTES + HEADER_BYTES);
        return collectingRoom.tryTake(mostBytes)
                ? Optional.of(new PiecewiseBody(this, mostBytes)) : Optional.empty();
    }
}
