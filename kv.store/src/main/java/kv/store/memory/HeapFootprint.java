package kv.store.memory;

/// The heap that stored data takes.
///
/// @param usedBytes the heap that the data takes now
/// @param worstCaseBytes the most heap that the data may take if nothing is added: after deletions,
///     with the largest gaps, as the leader, or after a restart
public record HeapFootprint(long usedBytes, long worstCaseBytes) {

    /// The footprint of this and other data together.
    public HeapFootprint plus(HeapFootprint other) {
        return new HeapFootprint(usedBytes + other.usedBytes,
                worstCaseBytes + other.worstCaseBytes);
    }
}
