package kv.member.service;

import java.util.concurrent.Executor;
import kv.api.service.CallContext;
import kv.member.call.InternalCall;
import kv.store.memory.MemoryPlan;
import kv.store.range.RangeSize;

/// The kinds of work that run outside the event loops. Each kind has its own threads, so that long
/// reads cannot delay short ones or watchers. The lanes that clients can fill grow with the
/// machine. Idle threads end after a while.
public enum ReadLane {

    /// Reads that take milliseconds: few keys, health checks.
    SHORT("kvd-read", 1),
    /// Ranges and transactions that may read thousands of rows, and pieces of ranges.
    LARGE("kvd-range", 2),
    /// Ranges and transactions that may read millions of rows.
    HUGE("kvd-scan", 8),
    /// Reads of past events, for watchers that are behind.
    WATCH("kvd-watch", 16),
    /// Reads of previous key-value pairs, for watchers that are synced.
    PREVIOUS("kvd-prev", 4),
    /// Snapshots for clients, each of which begins with a pass over all data.
    SNAPSHOT("kvd-save", 8),
    /// Hashes of the whole state.
    HASH("kvd-hash"),
    /// Computation of password hashes, which are slow by design.
    PASSWORD("kvd-password", 4),
    /// Saving of the key index.
    INDEX("kvd-index"),
    /// Defragmentations, which may take minutes.
    UPKEEP("kvd-upkeep");

    private final String threads;
    private final int minSize;
    private final int processorsPerThread;

    /// Creates a lane that runs one task at a time.
    ReadLane(String threads) {
        this(threads, 1, Integer.MAX_VALUE);
    }

    /// @param processorsPerThread higher for work that takes much memory, or that must leave most
    ///     processors to other work
    ReadLane(String threads, int processorsPerThread) {
        this(threads, 2, processorsPerThread);
    }

    ReadLane(String threads, int minSize, int processorsPerThread) {
        this.threads = threads;
        this.minSize = minSize;
        this.processorsPerThread = processorsPerThread;
    }

    /// Selects the lane for a range or a transaction.
    static ReadLane of(RangeSize size) {
        return switch (size) {
            case SMALL -> SHORT;
            case LARGE -> LARGE;
            case HUGE -> HUGE;
        };
    }

    /// A task with its lane, so that [ReadThreads] can choose the threads. Any other executor runs
    /// it like a plain task.
    ///
    /// @param call the call that waits for the work; [#OWN] for work of the member
    /// @param begun whether the work continues a response
    public record Task(ReadLane lane, CallContext call, boolean begun, Runnable work)
            implements Runnable {

        static final CallContext OWN = new InternalCall();

        /// Creates a task of the member.
        Task(ReadLane lane, Runnable work) {
            this(lane, OWN, false, work);
        }

        /// The name under which the task is queued. All passwords share one queue: a client logs
        /// in once, so a queue for each would let the latest clients overtake the others.
        String client() {
            return call == OWN || lane == PASSWORD ? "member" : call.peer();
        }

        /// How many reads this is for the order of the queue: none if it has begun or is given up.
        int count() {
            return begun || call.cancelled() ? 0 : 1;
        }

        @Override
        public void run() {
            work.run();
        }
    }

    /// Creates an executor that assigns this lane to its tasks before it passes them on.
    Executor over(Executor threads) {
        return task -> threads.execute(new Task(this, task));
    }

    String threads() {
        return threads;
    }

    /// The number of threads.
    int size(MemoryPlan plan) {
        return Math.max(minSize, plan.threadCount() / processorsPerThread);
    }

    /// How many tasks may wait. A password takes so long that few make a long wait.
    int maxWaiting() {
        return this == PASSWORD ? 1_000 : 10_000;
    }
}
