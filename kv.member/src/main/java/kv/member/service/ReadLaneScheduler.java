package kv.member.service;

import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import kv.api.shedding.ServiceOrder;
import kv.api.shedding.ServiceOrder.Waiting;
import kv.member.loop.Clock;
import kv.member.loop.FairQueue;

/// Schedules the threads of one [ReadLane] fairly between clients, by the time that their tasks
/// take. Any thread.
///
/// One extra thread is kept for a client that has no task in the lane while all other threads are
/// busy. So a client that floods the lane does not delay another's occasional read.
///
/// Among the tasks of one client, those that continue a response come first. A [ServiceOrder]
/// chooses among the others.
public final class ReadLaneScheduler {

    /// A client with fewer waiting tasks than this may still add tasks when other clients have
    /// filled the queue, up to twice its limit.
    private static final int LIGHT_CLIENT_TASK_COUNT = 100;

    private final int threadCount;
    private final int maxWaiting;
    private final Executor threads;
    private final Clock clock;
    /// The tasks that wait for a thread. This object's lock guards this field and the following
    /// ones.
    private final FairQueue<Waiting<ReadLane.Task>> waiting = new FairQueue<>();
    /// For each client that has waiting tasks.
    private final Map<String, ServiceOrder<ReadLane.Task>> orders = new HashMap<>();
    /// The client of each running task.
    private final List<String> runningClients = new ArrayList<>();
    private boolean closed;

    /// @param threads must be able to run one task more at once than `threadCount`
    public ReadLaneScheduler(ReadLane lane, int threadCount, Executor threads, Clock clock) {
        this.threadCount = threadCount;
        this.maxWaiting = lane.maxWaiting();
        this.threads = threads;
        this.clock = clock;
    }

    /// Runs a task now, or queues it fairly. The task must not throw.
    ///
    /// @throws RejectedExecutionException if too many tasks wait
    public void execute(ReadLane.Task task) {
        if (tryStartOrEnqueue(task)) {
            threads.execute(() -> runTasks(task));
        }
    }

    synchronized boolean hasFreeThread() {
        return !closed && runningClients.size() < threadCount;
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
        long nowNs = clock.nowNs();
        Waiting<ReadLane.Task> entry = orders
                .computeIfAbsent(client, unused -> new ServiceOrder<>(ReadLane.Task::count, nowNs))
                .onArrival(task, task.call().deadlineNs(), nowNs);
        if (task.begun()) {
            waiting.addFirst(client, entry);
        } else {
            waiting.add(client, entry);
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
        ServiceOrder<ReadLane.Task> order = orders.get(finished.client());
        if (order != null && finished.call().cancelled()) {
            order.onGivenUp();
        } else if (order != null) {
            order.onProgress(finished.count());
        }
        if (closed || runningClients.size() >= threadCount || waiting.size() == 0) {
            return null;
        }
        ReadLane.Task next = waiting.poll(this::takeNext).request();
        runningClients.add(next.client());
        return next;
    }

    private Waiting<ReadLane.Task> takeNext(Deque<Waiting<ReadLane.Task>> reads) {
        ReadLane.Task first = reads.getFirst().request();
        if (reads.size() == 1) {
            orders.remove(first.client());
        } else if (first.count() > 0
                && orders.get(first.client()).next(reads, clock.nowNs()) == reads.getLast()) {
            return reads.removeLast();
        }
        return reads.removeFirst();
    }

    /// Starts no more tasks.
    synchronized void close() {
        closed = true;
    }
}
