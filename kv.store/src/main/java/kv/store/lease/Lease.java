package kv.store.lease;

import kv.store.schema.LeaseRow;

/// A copy of a lease's fields at the time when it was read from the [Lessor].
///
/// @param id never 0; may be negative
/// @param grantedTtlSeconds the granted time to live, at least the member's minimum
/// @param checkpointSeconds the remaining time at the last checkpoint; 0 if there is none
/// @param slot the lease's position in a [kv.store.column.LongColumn]; local to this member
/// @param serial a positive number that is higher than that of all earlier leases in the same slot;
///     local to this member
public record Lease(
        long id, long grantedTtlSeconds, long checkpointSeconds, int slot, long serial) {

    /// The time to live that a new leader starts with: the last checkpoint if there is one,
    /// otherwise the granted time.
    public long remainingTtlSeconds() {
        return checkpointSeconds > 0 ? checkpointSeconds : grantedTtlSeconds;
    }

    /// Converts the lease to the row that is stored.
    public LeaseRow row() {
        return new LeaseRow(id, grantedTtlSeconds, checkpointSeconds);
    }
}
