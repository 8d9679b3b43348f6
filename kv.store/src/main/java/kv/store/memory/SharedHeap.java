package kv.store.memory;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import kv.api.spi.storage.StorageException;

/// The heap that the members in one JVM have for their data together. Their plans may add up to
/// more, because a member cannot know how many will start after it. Any thread.
public final class SharedHeap {

    /// The heap of this JVM.
    public static final SharedHeap PROCESS = new SharedHeap(MemoryPlan.ofProcess());

    private final long limitBytes;
    private final List<Tenant> tenants = new CopyOnWriteArrayList<>();

    /// @param whole the plan of a member that has the heap to itself
    public SharedHeap(MemoryPlan whole) {
        limitBytes = whole.bytes(MemoryShare.DATA) + copyBytes(whole);
    }

    /// Adds a member, whose data counts until the result is closed.
    public Tenant join(MemoryPlan plan) {
        var tenant = new Tenant(copyBytes(plan));
        tenants.add(tenant);
        return tenant;
    }

    /// The shares that keep copies of recent writes, also in an idle member.
    private static long copyBytes(MemoryPlan plan) {
        return plan.bytes(MemoryShare.LOG) + plan.bytes(MemoryShare.EVENTS)
                + plan.bytes(MemoryShare.BATCHES);
    }

    /// One member's use of the heap.
    public final class Tenant implements AutoCloseable {

        /// A write may be in each of the shares for copies.
        private static final int MAX_COPIES = 3;

        private final long copyBytes;
        private volatile LongSupplier dataBytes = () -> 0;
        private volatile long measuredBytes;

        private Tenant(long copyBytes) {
            this.copyBytes = copyBytes;
        }

        /// Sets the meter of this member's data. Other members call it for each write, so it must
        /// be fast.
        public void measureDataBy(LongSupplier bytes) {
            dataBytes = bytes;
        }

        /// The heap that the others leave for this member's data. Without others, only its plan
        /// limits it.
        public long roomBytes() {
            if (tenants.size() <= 1) {
                return Long.MAX_VALUE;
            }
            long roomBytes = limitBytes - copyBytes;
            for (Tenant other : tenants) {
                if (other != this) {
                    long bytes = other.measure();
                    roomBytes -= bytes + Math.min(MAX_COPIES * bytes, other.copyBytes);
                }
            }
            return Math.max(1, roomBytes); // a limit of 0 would be read as unknown
        }

        /// The heap that this member's data needs now.
        long measure() {
            try {
                measuredBytes = dataBytes.getAsLong();
            } catch (IllegalStateException | StorageException closedOrBroken) {
                // This member's engine must not fail the writes of another. Its last size stays.
            }
            return measuredBytes;
        }

        @Override
        public void close() {
            tenants.remove(this);
        }
    }
}
