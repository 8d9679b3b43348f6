package kv.store.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.store.column.Slots;
import kv.store.index.Hit;
import kv.store.index.KeyIndex;
import kv.store.memory.HeapFootprint;
import kv.store.schema.LeaseRow;

/// All leases by id. Changed by kvd-apply only. Any thread may read, and sees changes as soon as
/// they are applied, before they are published. So a reader that has waited for an applied index
/// sees at least that state. The instance's lock protects the table, and is held for one lease at a
/// time.
///
/// A lease exists from its grant until its revocation. The leader decides when it has expired, and
/// then revokes it through the log.
public final class Lessor {

    /// The longest time to live, as in etcd: nine billion seconds.
    public static final long MAX_TTL_SECONDS = 9_000_000_000L;

    /// The heap that a lease may take: a row of the table, and as much again for the timer of a
    /// leader, or for the table of a snapshot that a follower installs.
    public static final int LEASE_BYTES = 88;

    private long minTtlSeconds;
    private LeaseTable table;
    private volatile Attachments attachments;
    /// The highest [Lease#serial()] so far.
    private long serial;
    private LeaseListener listener = LeaseListener.NONE;
    private volatile long grantedTotal;
    private volatile long revokedTotal;

    /// @param minTtlSeconds shortest time to live. Shorter requests are raised to it. It depends on
    ///        the election timeout, so members with different timeouts store different values
    public Lessor(long minTtlSeconds) {
        this(minTtlSeconds, new LeaseTable(), new KeyIndex(), 0);
    }

    /// Continues with stored leases.
    ///
    /// @param keys the stored keys
    /// @param sortBytes memory for sorting the keys by lease
    public Lessor(long minTtlSeconds, LeaseTable table, KeyIndex keys, long sortBytes) {
        this.minTtlSeconds = minTtlSeconds;
        this.table = table;
        serial = table.restoredSerial;
        attachments = new Attachments(keys, table::contains, sortBytes);
    }

    /// Sets the listener for grants and revocations. Called before the first entry is applied.
    public void listen(LeaseListener newListener) {
        listener = newListener;
    }

    /// Changes the shortest time to live, to apply the next entries as another member has.
    public synchronized void setMinTtlSeconds(long seconds) {
        minTtlSeconds = seconds;
    }

    /// Finds a lease by its id.
    public synchronized Optional<Lease> find(long id) {
        int slot = table.slots.find(id);
        return slot == Slots.NONE ? Optional.empty() : inSlot(slot);
    }

    /// Finds the lease in a slot.
    public synchronized Optional<Lease> inSlot(int slot) {
        return Optional.ofNullable(read(table, slot));
    }

    /// All leases, in no particular order. Leases that are granted or revoked while the stream is
    /// read may be missing, and an id that is revoked and granted again may appear twice.
    public synchronized Stream<Lease> all() {
        LeaseTable listed = table;
        return IntStream.range(0, listed.slots.end())
                .mapToObj(slot -> read(listed, slot)).filter(Objects::nonNull);
    }

    /// The heap that the leases and their keys take. The row of a revoked lease counts until
    /// its page has no lease left. Called on kvd-apply.
    public HeapFootprint footprint() {
        long rowsBytes = (long) table.slots.retainedCount() * LEASE_BYTES;
        return attachments.footprint().plus(new HeapFootprint(rowsBytes / 2, rowsBytes));
    }

    /// See [KeyIndex#tighten]. Called on kvd-apply.
    public void tighten(boolean tight) {
        attachments.tighten(tight);
    }

    /// Number of leases.
    public synchronized int count() {
        return table.slots.count();
    }

    /// Returns a copy of the keys that are attached to a lease, in byte order.
    public List<byte[]> keys(long id) {
        List<byte[]> keys = new ArrayList<>();
        forEachKey(id, keys::add);
        return keys;
    }

    /// Returns the first ones of [#keys].
    public List<byte[]> firstKeys(long id, int limit) {
        List<byte[]> keys = new ArrayList<>();
        attachments.forEachKey(id, new byte[0], limit, keys::add);
        return keys;
    }

    /// The number of keys that are attached to a lease.
    public int keyCount(long id) {
        return attachments.count(id);
    }

    /// Passes the keys of [#keys] to `action`, without a list of them.
    public void forEachKey(long id, Consumer<byte[]> action) {
        attachments.forEachKey(id, action);
    }

    /// The keys of a lease, for any thread to read later; empty if the lease does not exist. Called
    /// on kvd-apply between two entries: other threads see the changes of an entry one at a time.
    public Optional<FrozenLeaseKeys> freezeKeys(long id) {
        return find(id).map(lease -> new FrozenLeaseKeys(id, attachments.state()));
    }

    /// Passes the keys of a lease to `deletion` in byte order, which must detach each of them.
    public void drainKeys(long id, Consumer<byte[]> deletion) {
        attachments.drain(id, deletion);
    }

    /// Number of grants applied since the start.
    public long grantedTotal() {
        return grantedTotal;
    }

    /// Number of revocations applied since the start.
    public long revokedTotal() {
        return revokedTotal;
    }

    /// Replaces all leases by those of an instance that was just restored, with their keys. Does
    /// not notify the listener: only followers receive snapshots, and only the leader counts the
    /// remaining time of leases.
    public synchronized void replaceBy(Lessor other) {
        table = other.table;
        table.restoredSerial = ++serial;
        attachments = other.attachments;
    }

    /// Forgets the keys of all leases, to make room for those that [#replaceBy] brings. Until
    /// then, a read of a lease's keys throws a [KvException] with the status `UNAVAILABLE`.
    public void releaseKeys() {
        attachments.release();
    }

    /// Grants a lease. The proposer has chosen the id.
    ///
    /// @throws KvException if the id is 0 or in use, or if the time to live is too long
    public Lease grant(long id, long ttlSeconds) {
        if (id == 0) {
            throw new KvException(ErrorCode.LEASE_NOT_FOUND);
        }
        if (ttlSeconds > MAX_TTL_SECONDS) {
            throw new KvException(ErrorCode.LEASE_TTL_TOO_LARGE);
        }
        Lease lease = add(id, ttlSeconds);
        grantedTotal = grantedTotal + 1;
        listener.granted(lease);
        return lease;
    }

    /// Finds a lease that must exist.
    ///
    /// @throws KvException if it does not exist
    public Lease require(long id) {
        return find(id).orElseThrow(() -> new KvException(ErrorCode.LEASE_NOT_FOUND));
    }

    /// Removes a lease whose keys have been deleted.
    public void remove(Lease lease) {
        if (attachments.count(lease.id()) != 0) {
            throw new IllegalStateException("lease " + lease.id() + " still has keys");
        }
        synchronized (this) {
            table.remove(lease.slot());
        }
        revokedTotal = revokedTotal + 1;
        listener.revoked(lease);
    }

    /// Records the remaining time of a lease.
    ///
    /// @return the row to store
    public synchronized LeaseRow checkpoint(Lease lease, long remainingSeconds) {
        table.checkpointSeconds.set(lease.slot(), remainingSeconds);
        return read(table, lease.slot()).row();
    }

    /// The lease to which an existing key is attached, 0 for none.
    public long leaseOf(Hit key) {
        return attachments.isOrphan(key.key()) ? 0 : key.lease();
    }

    /// Moves a key from one lease to another.
    ///
    /// @param stored the lease in the key's row, 0 for none
    /// @param to an existing lease, 0 for none
    public void move(byte[] key, long stored, long to) {
        long from = stored == 0 || attachments.removeOrphan(key) ? 0 : stored;
        if (from == to) {
            return;
        }
        if (from != 0) {
            attachments.remove(from, key);
        }
        if (to != 0) {
            attachments.add(to, key);
        }
    }

    private synchronized Lease add(long id, long ttlSeconds) {
        if (table.contains(id)) {
            throw new KvException(ErrorCode.LEASE_EXISTS);
        }
        return read(table, table.add(new LeaseRow(id, ttlSeconds, 0), ++serial));
    }

    /// Copies the fields of a lease; null if the slot is free.
    private synchronized Lease read(LeaseTable from, int slot) {
        long id = from.slots.id(slot);
        return id == 0 ? null : new Lease(id, Math.max(from.ttlSeconds.get(slot), minTtlSeconds),
                from.checkpointSeconds.get(slot), slot,
                Math.max(from.serials.get(slot), from.restoredSerial));
    }
}
