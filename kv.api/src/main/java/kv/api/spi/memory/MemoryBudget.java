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

/// Counts the bytes that several users hold against one limit. They count before they allocate.
/// Thread-safe.
///
/// A user that can wait makes a [Reservation]. Waiting clients take turns, and each gets its own
/// reservations in order. An eighth of the limit is kept for small reservations, so that they pass
/// large ones. One that is too large for the rest is granted when little else is in use.
public final class MemoryBudget {

    /// Requests and responses up to this size need no reservation. Their call takes about as much
    /// memory anyway, and most calls then touch no shared state.
    public static final int FREE_BYTES = 4 << 10;

    private static final int SMALL_BYTES = 64 << 10;

    private final long limitBytes;
    private final AtomicLong used = new AtomicLong();
    /// The waiting reservations by client. This object's lock guards them and `smallBytes`.
    private final SequencedMap<Object, SequencedSet<Reservation>> turns = new LinkedHashMap<>();
    private long smallBytes;
    /// The callbacks that the current thread still has to run; null outside of `grant`.
    private final ThreadLocal<Queue<Runnable>> due = new ThreadLocal<>();
    private volatile int waiting;

    /// @param limitBytes what all users together may hold
    public MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /// What all users together may hold.
    public long limitBytes() {
        return limitBytes;
    }

    /// What they hold now. May exceed the limit.
    public long usedBytes() {
        return used.get();
    }

    /// The number of reservations that wait.
    public int waiting() {
        return waiting;
    }

    /// Whether others wait for memory, or would have to.
    public boolean scarce() {
        return waiting > 0 || used.get() > limitBytes;
    }

    /// Whether the limit is exceeded by half. Then even small reservations wait.
    public boolean overdrawn() {
        return overdraws(0);
    }

    private boolean overdraws(long more) {
        return used.get() + more - limitBytes > limitBytes / 2;
    }

    /// Counts bytes if they fit.
    ///
    /// @return false if they do not fit; nothing is counted then
    public boolean tryTake(long bytes) {
        for (long before = used.get(); bytes <= limitBytes - before; before = used.get()) {
            if (used.compareAndSet(before, before + bytes)) {
                return true;
            }
        }
        return false;
    }

    /// Counts bytes even if they do not fit, because they are already allocated or cannot be
    /// refused.
    public void take(long bytes) {
        used.addAndGet(bytes);
    }

    /// Returns bytes that were taken.
    public void release(long bytes) {
        used.addAndGet(-bytes);
        grant();
    }

    /// Creates a reservation that holds nothing yet.
    ///
    /// @param client the same for all reservations of a connection, by `equals`
    public Reservation reservation(Object client) {
        return new Reservation(client);
    }

    /// A callback may release memory and so grant the next reservation. That callback runs after
    /// it, not inside it, because thousands of cancelled calls would overflow the stack.
    private void grant() {
        if (waiting == 0) {
            return;
        }
        Queue<Runnable> outer = due.get();
        Queue<Runnable> granted = outer == null ? new ArrayDeque<>() : outer;
        synchronized (this) {
            while (!turns.isEmpty() && turns.firstEntry().getValue().getFirst().takeTurn(granted)) {
                continue;
            }
        }
        if (outer == null && !granted.isEmpty()) {
            runAll(granted);
        }
    }

    private void runAll(Queue<Runnable> granted) {
        due.set(granted);
        try {
            while (!granted.isEmpty()) {
                granted.remove().run();
            }
        } finally {
            due.remove();
        }
    }

    /// Memory for one request or response. It never holds more than the limit, and it waits only
    /// while it holds nothing, so reservations cannot deadlock. Thread-safe.
    public final class Reservation implements AutoCloseable {

        private final Object client;
        private volatile long bytes;
        private boolean small;
        private long wantedBytes;
        /// Not null while the reservation waits.
        private Runnable whenGranted;

        private Reservation(Object client) {
            this.client = client;
        }

        /// What it holds now.
        public long bytes() {
            return bytes;
        }

        /// Grows to a size if that is possible without waiting and without passing others.
        public boolean tryGrow(long sizeBytes) {
            long size = Math.min(sizeBytes, limitBytes);
            synchronized (MemoryBudget.this) {
                boolean hasTurn = waiting == 0 || bytes > 0 && !small;
                return size <= bytes || holdSmall(size) || hasTurn && holdLarge(size);
            }
        }

        /// Grows to a size unless that would overdraw the budget. For a user that cannot wait.
        public boolean overdraw(long sizeBytes) {
            long size = Math.min(sizeBytes, limitBytes);
            synchronized (MemoryBudget.this) {
                return size <= bytes || !overdraws(size - bytes) && hold(size, false);
            }
        }

        /// Releases the memory that it holds, and queues for `sizeBytes` bytes. Returns at once.
        ///
        /// @param granted runs on `loop` when the reservation holds these bytes. It may still run
        ///     after [#close()]
        public void await(long sizeBytes, Executor loop, Runnable granted) {
            synchronized (MemoryBudget.this) {
                leaveQueue();
                hold(0, false);
                wantedBytes = Math.min(sizeBytes, limitBytes);
                whenGranted = () -> runOn(loop, granted);
                turns.computeIfAbsent(client, _ -> new LinkedHashSet<>()).add(this);
                waiting++;
            }
            grant();
        }

        private void runOn(Executor loop, Runnable granted) {
            try {
                loop.execute(granted);
            } catch (RejectedExecutionException stopping) {
                close();
            }
        }

        /// Changes to the size that turned out to be needed, whether it fits or not.
        public void resize(long sizeBytes) {
            synchronized (MemoryBudget.this) {
                hold(Math.min(sizeBytes, limitBytes), small && sizeBytes <= bytes);
            }
            grant();
        }

        /// Stops waiting.
        ///
        /// @return false if it did not wait, so that an earlier [#await] has been granted
        public boolean cancel() {
            boolean waited;
            synchronized (MemoryBudget.this) {
                waited = leaveQueue();
            }
            grant();
            return waited;
        }

        /// Stops waiting and releases what it holds. It can be used again.
        @Override
        public void close() {
            synchronized (MemoryBudget.this) {
                leaveQueue();
                hold(0, false);
            }
            grant();
        }

        private boolean takeTurn(Queue<Runnable> granted) {
            if (!holdLarge(wantedBytes) && !holdSmall(wantedBytes)) {
                return false;
            }
            granted.add(whenGranted);
            leaveQueue();
            SequencedSet<Reservation> further = turns.get(client);
            if (further != null) {
                turns.putLast(client, further);
            }
            return true;
        }

        private boolean leaveQueue() {
            if (whenGranted == null) {
                return false;
            }
            whenGranted = null;
            waiting--;
            SequencedSet<Reservation> ofClient = turns.get(client);
            ofClient.remove(this);
            if (ofClient.isEmpty()) {
                turns.remove(client);
            }
            return true;
        }

        private boolean holdSmall(long size) {
            long others = smallBytes - (small ? bytes : 0);
            return size <= SMALL_BYTES && others + size <= limitBytes / 8 && !overdrawn()
                    && hold(size, true);
        }

        private boolean holdLarge(long size) {
            long others = used.get() - smallBytes - (small ? 0 : bytes);
            return (size <= limitBytes - limitBytes / 8 - others || others <= limitBytes / 4)
                    && hold(size, false);
        }

        /// Returns true, for use in conditions.
        private boolean hold(long size, boolean asSmall) {
            smallBytes += (asSmall ? size : 0) - (small ? bytes : 0);
            used.addAndGet(size - bytes);
            small = asSmall;
            bytes = size;
            return true;
        }
    }
}
