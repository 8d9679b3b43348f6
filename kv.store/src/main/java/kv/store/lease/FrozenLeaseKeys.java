package kv.store.lease;

import java.util.function.Consumer;

/// The keys that a lease had between two log entries. Immutable.
public final class FrozenLeaseKeys {

    private final long leaseId;
    private final Attachments.State state;

    FrozenLeaseKeys(long leaseId, Attachments.State state) {
        this.leaseId = leaseId;
        this.state = state;
    }

    /// Passes the keys to `action`, in byte order. It may keep the arrays.
    public void forEach(Consumer<byte[]> action) {
        state.forEachKey(leaseId, new byte[0], Long.MAX_VALUE, action);
    }
}
