package kv.store.lease;

import kv.store.column.LongColumn;
import kv.store.column.Slots;
import kv.store.schema.LeaseRow;

/// The fields of all leases, in columns instead of an object for each lease. Not thread-safe:
/// [Lessor] guards it.
public final class LeaseTable {

    final Slots slots = new Slots();
    final LongColumn ttlSeconds = new LongColumn(0);
    final LongColumn checkpointSeconds = new LongColumn(0);
    /// See [Lease#serial()]. Restored leases have 0 here, which stands for [#restoredSerial].
    final LongColumn serials = new LongColumn(0);
    long restoredSerial = 1;

    /// Adds a lease that was stored before the restart.
    public void restore(LeaseRow row) {
        add(row, 0);
    }

    /// Whether a lease exists. Several threads may call it while the table does not change.
    public boolean contains(long id) {
        return slots.find(id) != Slots.NONE;
    }

    /// Adds a lease, and returns its slot. No lease has the id 0, which free slots have.
    int add(LeaseRow row, long serial) {
        int slot = slots.add(row.id());
        ttlSeconds.set(slot, row.ttlSeconds());
        checkpointSeconds.set(slot, row.remainingTtlSeconds());
        serials.set(slot, serial);
        return slot;
    }

    void remove(int slot) {
        slots.remove(slot);
        ttlSeconds.release(slot);
        checkpointSeconds.release(slot);
        serials.release(slot);
    }
}
