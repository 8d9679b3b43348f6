package kv.member.service;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import kv.member.loop.Clock;
import kv.member.loop.FairQueue;

/// Schedules the threads of one [ReadLane] fairly between clients, by the time that their tasks
/// take. Any thread.
///
/// One extra thread is kept for a client that has no task in the lane while all other threads are
/// busy. So a client that floods the lane does not delay another's occasional read.
///
/// Among the tasks of one client, those that continue a response come first. [ReadOrder] chooses
/// among the others.
final class ReadLaneScheduler {

    /// A client with fewer waiting tasks than this may still add tasks when other clients have
    /// filled the queue, up to twice its limit.
    private static final int LIGHT_CLIENT_TASK_COUNT = 100;

    private final int threadCount;
    private final int maxWaiting;
    private final Executor threads;
    private final Clock clock;
    /// The tasks that wait for a thread. This object's lock guards this field and the following
    /// ones.
    private final FairQueue<ReadLane.Task> waiting = new FairQueue<>();
    private final ReadOrder order = new ReadOrder();
    /// The client of each running task.
    private final List<String> runningClients = new ArrayList<>();
    private boolean closed;

    /// @param threads must be able to run one task more at once than `threadCount`
    ReadLaneScheduler(ReadLane lane, int threadCount, Executor threads, Clock clock) {
        this.threadCount = threadCount;
        this.maxWaiting = lane.maxWaiting();
        this.threads = threads;
        this.clock = clock;
    }

    /// Runs a task now, or queues it fairly. The task must not throw.
    ///
    /// @throws RejectedExecutionException if too many tasks wait
    void execute(ReadLane.Task task) {
        if (tryStartOrEnqueue(task)) {
            threads.execute(() -> runTasks(task));
        }
    }

    private synchronized boolean tryStartOrEnqueue(ReadLane.Task task) {
        String client = task.client();
        int limit = waiting.size(client) < LIGHT_CLIENT_TASK_COUNT ? 2 * maxWaiting : maxWaiting;
        if (closed || waiting.size() >= limit) {
            throw new RejectedExecutionException();
        }
        boolean spare = runningClients.size() == threadCount && !runningClients.contains(client)
                && waiting.size(client) == 0;
        if (runningClients.size() < threadCount || spare) {
            runningClients.add(client);
            return true;
        }
        if (task.begun()) {
            waiting.addFirst(client, task);
        } else {
            waiting.add(client, task);
        }
        return false;
    }

    private void runTasks(ReadLane.Task first) {
        ReadLane.Task task = first;
        while (task != null) {
            long startNs = clock.nowNs();
            task.run();
            task = next(task, clock.nowNs() - startNs);
        }
    }

    private synchronized ReadLane.Task next(ReadLane.Task finished, long tookNs) {
        runningClients.remove(finished.client());
        if (waiting.size() > 0) {
            waiting.charge(finished.client(), tookNs);
        }
        if (waiting.size(finished.client()) > 0 && finished.call().cancelled()) {
            order.onGivenUp(finished.client());
        }
        if (closed || runningClients.size() >= threadCount) {
            return null;
        }
        ReadLane.Task next = waiting.poll(order::takeNext);
        if (next != null) {
            runningClients.add(next.client());
        }
        return next;
    }

    /// Starts no more tasks.
    synchronized void close() {
        closed = true;
    }
}
