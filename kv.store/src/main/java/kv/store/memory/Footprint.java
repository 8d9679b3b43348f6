package kv.store.memory;

/// The heap that stored data takes.
///
/// @param usedBytes the heap that the data takes now
/// @param neededBytes the most heap that the data may take if nothing is added: after deletions,
///     with the largest gaps, as the leader, or after a restart
public record Footprint(long usedBytes, long neededBytes) {

    /// The footprint of this and other data together.
    public Footprint plus(Footprint other) {
        return new Footprint(usedBytes + other.usedBytes, neededBytes + other.neededBytes);
    }
}
