package kv.member.auth;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/// Limits how much of a shared thread pool one kind of task can use: a maximum of running tasks and
/// a bounded queue. Any thread.
final class SharedThreads implements Executor {

    private final Executor threads;
    private final int maxRunning;
    private final int maxWaiting;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int running;

    /// @param threads the shared pool; may reject a task
    SharedThreads(Executor threads, int maxRunning, int maxWaiting) {
        this.threads = threads;
        this.maxRunning = maxRunning;
        this.maxWaiting = maxWaiting;
    }

    /// Runs a task when a thread is available.
    ///
    /// @param task must not throw an exception
    /// @throws RejectedExecutionException if the queue is full
    @Override
    public void execute(Runnable task) {
        synchronized (this) {
            if (running == maxRunning) {
                if (waiting.size() == maxWaiting) {
                    throw new RejectedExecutionException(maxWaiting + " tasks are already waiting");
                }
                waiting.add(task);
                return;
            }
            running++;
        }
        try {
            threads.execute(() -> runAll(task));
        } catch (RejectedExecutionException full) {
            synchronized (this) {
                running--;
            }
            throw full;
        }
    }

    /// Runs tasks on one pool thread until the queue is empty.
    private void runAll(Runnable first) {
        for (Runnable task = first; task != null; task = next()) {
            task.run();
        }
    }

    private synchronized Runnable next() {
        Runnable next = waiting.poll();
        if (next == null) {
            running--;
        }
        return next;
    }
}
