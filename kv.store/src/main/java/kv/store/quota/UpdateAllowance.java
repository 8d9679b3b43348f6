package kv.store.quota;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import kv.store.index.Hit;

/// Lets an existing key grow a little although its prefix is full: Kubernetes enlarges an object to
/// delete it gracefully, and the size of a Lease object varies with each renewal. The allowance
/// belongs to the key, so an object that keeps growing is stopped and takes nothing from the
/// others. Any thread.
public final class UpdateAllowance {
    private static final int MAX_KEYS = 8_192;
    static final long HEAP_BYTES = MAX_KEYS * 128L;
    private static final int KEY_BYTES = 4 << 10;
    /// Only for small steps, so that an object that has used its allowance can still be deleted.
    private static final int RESERVE_BYTES = 1 << 10;
    private static final int SMALL_STEP_BYTES = 256;

    /// The least recently used key comes first.
    private final SequencedMap<KeyId, Grant> grants = new LinkedHashMap<>(16, 0.75f, true);

    /// Has a fixed size, unlike a key. A new limit begins a new allowance.
    private record KeyId(long createRevision, int keyChecksum, long limitBytes) {
    }

    /// @param usedBytes the part of the allowance that is used
    /// @param valueBytes the size that is paid for, so that a retry or a return to it costs nothing
    private record Grant(int usedBytes, int valueBytes) {
    }

    /// Uses a key's allowance for an update, if enough is left.
    ///
    /// @param limitBytes the limit of the key's quota
    public synchronized boolean admit(WriteGrowth.Update update, long limitBytes) {
        Hit current = update.current();
        var id = new KeyId(
                current.create(), Hit.checksum(current.key(), 0, current.key().length), limitBytes);
        Grant grant = grants.getOrDefault(id, new Grant(0, 0));
        int currentBytes = current.valueBytes();
        // A key that has shrunk has given its room to others, and must not get it back for free.
        int paidBytes =
                Math.clamp(grant.valueBytes(), currentBytes, currentBytes + grant.usedBytes());
        int usedBytes = grant.usedBytes() + Math.max(0, update.valueBytes() - paidBytes);
        boolean smallStep = update.valueBytes() - currentBytes <= SMALL_STEP_BYTES;
        if (usedBytes > KEY_BYTES + (smallStep ? RESERVE_BYTES : 0)) {
            return false;
        }
        grants.put(id, new Grant(usedBytes, Math.max(paidBytes, update.valueBytes())));
        if (grants.size() > MAX_KEYS) {
            grants.pollFirstEntry();
        }
        return true;
    }
}
