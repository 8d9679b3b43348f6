package kv.member.service;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import kv.member.loop.Clock;
import kv.member.loop.FairQueue;

/// Shares the threads of one [ReadLane] between clients, by the time that their tasks take. Any
/// thread.
///
/// One more thread is kept for a client that has no task here while all others are busy. So a
/// client that floods the lane delays another's occasional read by nothing.
///
/// On a few processors, the reads of a flood and their sending would still leave no idle one for
/// the calls of others. While there are such calls, a flood gets one thread, and pauses.
final class LaneThreads {

    /// A client with fewer waiting tasks may exceed the limit, which others have reached.
    private static final int FEW_WAITING = 100;

    /// A client with so many waiting reads floods.
    private static final int FLOOD_TASKS = 4;
    /// A flood gets one thread for this many processors.
    private static final int FLOOD_PROCESSORS = 8;
    private static final long MS = 1_000_000;
    private static final long MAX_PAUSE_MS = 100;

    private final int size;
    private final int maxWaiting;
    /// The length of a pause, as a multiple of the time that a flood has used; 0 for no pacing.
    private final int pauseFactor;
    private final Executor threads;
    private final Clock clock;
    /// This object's lock guards this field and the following ones.
    private final FairQueue<ReadLane.Task> waiting = new FairQueue<>();
    /// The client of each running task.
    private final List<String> running = new ArrayList<>();
    private boolean closed;
    private boolean paused;
    private long owedPauseNs;

    /// @param threads runs one task more at once than the lane's size
    LaneThreads(ReadLane lane, Executor threads, Clock clock, int processors) {
        this.pauseFactor = (FLOOD_PROCESSORS - 1) / processors;
        this.size = lane.size();
        this.maxWaiting = lane.maxWaiting();
        this.threads = threads;
        this.clock = clock;
    }

    /// Runs a task now or in its turn. The task must not throw.
    ///
    /// @throws RejectedExecutionException if too many wait
    void execute(ReadLane.Task task) {
        if (startsNow(task)) {
            threads.execute(() -> work(task));
        }
    }

    private synchronized boolean startsNow(ReadLane.Task task) {
        String client = task.client();
        int limit = waiting.size(client) < FEW_WAITING ? 2 * maxWaiting : maxWaiting;
        if (closed || waiting.size() >= limit) {
            throw new RejectedExecutionException();
        }
        boolean spare = running.size() == size && !running.contains(client)
                && waiting.size(client) == 0;
        if ((running.size() < size || spare) && !held(task)) {
            running.add(client);
            return true;
        }
        waiting.add(client, task);
        return false;
    }

    private boolean floods(ReadLane.Task task) {
        return pauseFactor > 0 && waiting.size(task.client()) >= FLOOD_TASKS
                && task.yields().getAsBoolean();
    }

    private boolean held(ReadLane.Task task) {
        return floods(task) && (paused || running.contains(task.client()));
    }

    private void work(ReadLane.Task first) {
        ReadLane.Task task = first;
        while (task != null) {
            long startNs = clock.nowNs();
            task.run();
            task = next(task, clock.nowNs() - startNs);
        }
    }

    private synchronized ReadLane.Task next(ReadLane.Task finished, long tookNs) {
        running.remove(finished.client());
        if (waiting.size() > 0) {
            waiting.charge(finished.client(), tookNs);
        }
        if (floods(finished)) {
            pause(tookNs * pauseFactor);
        }
        return take();
    }

    private synchronized ReadLane.Task take() {
        if (closed || running.size() >= size) {
            return null;
        }
        ReadLane.Task next = waiting.poll(task -> !held(task));
        if (next != null) {
            running.add(next.client());
        }
        return next;
    }

    private void pause(long lengthNs) {
        owedPauseNs += lengthNs;
        if (owedPauseNs >= MS && !paused) {
            paused = true;
            clock.after(Math.min(owedPauseNs / MS, MAX_PAUSE_MS), this::resume);
            owedPauseNs %= MS;
        }
    }

    private synchronized void resume() {
        paused = false;
        for (ReadLane.Task next = take(); next != null; next = take()) {
            ReadLane.Task task = next;
            threads.execute(() -> work(task));
        }
    }

    /// Starts no more tasks.
    synchronized void close() {
        closed = true;
    }
}
