package kv.api.spi.memory;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/// A memory limit that several consumers share. Each consumer counts its bytes here before it
/// allocates them. Thread-safe.
///
/// A consumer that can wait makes a [Reservation]. Waiting clients are served round-robin, and each
/// client's reservations are granted in order. An eighth of the limit is kept for small
/// reservations, so that they can overtake large ones. A reservation that is too large for the
/// remainder is granted when little else is in use.
public final class MemoryBudget {

    /// Requests and responses up to this size need no reservation. Their call takes about as much
    /// memory anyway, and most calls then touch no shared state.
    public static final int FREE_BYTES = 4 << 10;

    private static final int MAX_SMALL_BYTES = 64 << 10;

    private final long limitBytes;
    private final AtomicLong heldBytes = new AtomicLong();
    /// The waiting reservations of each client, in round-robin order. This object's lock guards
    /// them and `smallBytes`.
    private final SequencedMap<Object, SequencedSet<Reservation>> waitingByClient =
            new LinkedHashMap<>();
    private long smallBytes;
    /// The callbacks of granted reservations that the current thread still has to run; null outside
    /// of `grantWaiting`.
    private final ThreadLocal<Queue<Runnable>> pendingCallbacks = new ThreadLocal<>();
    private volatile int waitingCount;

    /// @param limitBytes the most bytes that all consumers together may hold
    public MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /// The most bytes that all consumers together may hold.
    public long limitBytes() {
        return limitBytes;
    }

    /// The bytes that all consumers hold now. May exceed the limit.
    public long usedBytes() {
        return heldBytes.get();
    }

    /// The number of reservations that wait.
    public int waiting() {
        return waitingCount;
    }

    /// Whether memory is scarce: a reservation is waiting, or the limit is exceeded.
    public boolean scarce() {
        return waitingCount > 0 || heldBytes.get() > limitBytes;
    }

    /// Whether usage is more than 50% above the limit. Then even small reservations wait.
    public boolean overdrawn() {
        return wouldOverdraw(0);
    }

    private boolean wouldOverdraw(long more) {
        return heldBytes.get() + more - limitBytes > limitBytes / 2;
    }

    /// Takes bytes from the budget if they fit within the limit.
    ///
    /// @return false if they do not fit; nothing is counted then
    public boolean tryTake(long bytes) {
        for (long before = heldBytes.get(); bytes <= limitBytes - before;
                before = heldBytes.get()) {
            if (heldBytes.compareAndSet(before, before + bytes)) {
                return true;
            }
        }
        return false;
    }

    /// Takes bytes from the budget even beyond the limit, for memory that is already allocated or
    /// cannot be refused.
    public void take(long bytes) {
        heldBytes.addAndGet(bytes);
    }

    /// Gives bytes back to the budget, and grants waiting reservations that now fit.
    public void release(long bytes) {
        heldBytes.addAndGet(-bytes);
        grantWaiting();
    }

    /// Creates a reservation that holds nothing yet.
    ///
    /// @param client identifies the client for fair queueing; equal for all reservations of a
    ///     connection
    public Reservation reservation(Object client) {
        return new Reservation(client);
    }

    /// Grants the waiting reservations that now fit. A callback may release memory and so grant
    /// another reservation. The second callback then runs after the first, not nested in it,
    /// because thousands of cancelled calls would overflow the stack.
    private void grantWaiting() {
        if (waitingCount == 0) {
            return;
        }
        Queue<Runnable> outer = pendingCallbacks.get();
        Queue<Runnable> granted = outer == null ? new ArrayDeque<>() : outer;
        synchronized (this) {
            while (!waitingByClient.isEmpty()
                    && waitingByClient.firstEntry().getValue().getFirst().tryGrant(granted)) {
                continue;
            }
        }
        if (outer == null && !granted.isEmpty()) {
            runAll(granted);
        }
    }

    private void runAll(Queue<Runnable> granted) {
        pendingCallbacks.set(granted);
        try {
            while (!granted.isEmpty()) {
                granted.remove().run();
            }
        } finally {
            pendingCallbacks.remove();
        }
    }

    /// Memory for one request or response. It never holds more than the limit, and it waits only
    /// while it holds nothing, so reservations cannot deadlock. Thread-safe.
    public final class Reservation implements AutoCloseable {

        private final Object client;
        private volatile long bytes;
        private boolean small;
        private long wantedBytes;
        /// The callback to run when the memory is granted; null unless the reservation is waiting.
        private Runnable whenGranted;

        private Reservation(Object client) {
            this.client = client;
        }

        /// The bytes that this reservation holds now.
        public long bytes() {
            return bytes;
        }

        /// Grows the reservation to a size, if that is possible without waiting and without
        /// overtaking waiting reservations.
        public boolean tryGrow(long sizeBytes) {
            long size = Math.min(sizeBytes, limitBytes);
            synchronized (MemoryBudget.this) {
                boolean hasTurn = waitingCount == 0 || bytes > 0 && !small;
                return size <= bytes || tryHoldSmall(size) || hasTurn && tryHoldLarge(size);
            }
        }

        /// Grows the reservation even beyond the limit, unless the budget would become
        /// [overdrawn][MemoryBudget#overdrawn()]. For a consumer that cannot wait.
        public boolean overdraw(long sizeBytes) {
            long size = Math.min(sizeBytes, limitBytes);
            synchronized (MemoryBudget.this) {
                return size <= bytes || !wouldOverdraw(size - bytes) && hold(size, false);
            }
        }

        /// Releases the memory that this reservation holds, and queues for `sizeBytes` bytes. Does
        /// not block.
        ///
        /// @param granted runs on `loop` when the reservation holds these bytes. It may still run
        ///     after [#close()]
        public void await(long sizeBytes, Executor loop, Runnable granted) {
            synchronized (MemoryBudget.this) {
                leaveQueue();
                hold(0, false);
                wantedBytes = Math.min(sizeBytes, limitBytes);
                whenGranted = () -> runOn(loop, granted);
                waitingByClient.computeIfAbsent(client, absent -> new LinkedHashSet<>()).add(this);
                waitingCount++;
            }
            grantWaiting();
        }

        private void runOn(Executor loop, Runnable granted) {
            try {
                loop.execute(granted);
            } catch (RejectedExecutionException stopping) {
                close();
            }
        }

        /// Sets the reservation to the size that turned out to be needed, even beyond the budget's
        /// free memory.
        public void resize(long sizeBytes) {
            synchronized (MemoryBudget.this) {
                hold(Math.min(sizeBytes, limitBytes), small && sizeBytes <= bytes);
            }
            grantWaiting();
        }

        /// Removes this reservation from the queue of waiting reservations.
        ///
        /// @return false if it was not waiting, which means that an earlier [#await] has been
        ///     granted
        public boolean cancel() {
            boolean waited;
            synchronized (MemoryBudget.this) {
                waited = leaveQueue();
            }
            grantWaiting();
            return waited;
        }

        /// Stops waiting and releases the reserved memory. The reservation can be used again.
        @Override
        public void close() {
            synchronized (MemoryBudget.this) {
                leaveQueue();
                hold(0, false);
            }
            grantWaiting();
        }

        private boolean tryGrant(Queue<Runnable> granted) {
            if (!tryHoldLarge(wantedBytes) && !tryHoldSmall(wantedBytes)) {
                return false;
            }
            granted.add(whenGranted);
            leaveQueue();
            SequencedSet<Reservation> further = waitingByClient.get(client);
            if (further != null) {
                waitingByClient.putLast(client, further);
            }
            return true;
        }

        private boolean leaveQueue() {
            if (whenGranted == null) {
                return false;
            }
            whenGranted = null;
            waitingCount--;
            SequencedSet<Reservation> ofClient = waitingByClient.get(client);
            ofClient.remove(this);
            if (ofClient.isEmpty()) {
                waitingByClient.remove(client);
            }
            return true;
        }

        private boolean tryHoldSmall(long size) {
            long others = smallBytes - (small ? bytes : 0);
            return size <= MAX_SMALL_BYTES && others + size <= limitBytes / 8 && !overdrawn()
                    && hold(size, true);
        }

        private boolean tryHoldLarge(long size) {
            long others = heldBytes.get() - smallBytes - (small ? 0 : bytes);
            return (size <= limitBytes - limitBytes / 8 - others || others <= limitBytes / 4)
                    && hold(size, false);
        }

        /// Sets the bytes that this reservation holds. Always returns true, for use in conditions.
        private boolean hold(long size, boolean asSmall) {
            smallBytes += (asSmall ? size : 0) - (small ? bytes : 0);
            heldBytes.addAndGet(size - bytes);
            small = asSmall;
            bytes = size;
            return true;
        }
    }
}
