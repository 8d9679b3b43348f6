package kv.member.loop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Runs a loop on a thread that has other work too, so that passing work between the loop and that
/// other work wakes no thread. Each turn is a task of the host thread. As on a [LoopThread], an
/// exception ends the loop for good.
public final class HostedLoop implements Wakeup, AutoCloseable {

    private final ScheduledExecutorService host;
    private final Clock clock;
    private final Consumer<Throwable> onFailure;
    private final Runnable turn = this::turn;
    /// Whether a wake-up need not queue a turn, because a turn is already queued or the loop does
    /// not run.
    private final AtomicBoolean woken = new AtomicBoolean(true);
    private volatile Loop loop;
    private Future<?> timer;
    private long timerDeadlineNs = Long.MAX_VALUE;

    /// @param host an executor with a single thread, which runs until after [#close()]
    /// @param onFailure called on the host thread with the exception that ended the loop
    public HostedLoop(ScheduledExecutorService host, Clock clock, Consumer<Throwable> onFailure) {
        this.host = host;
        this.clock = clock;
        this.onFailure = onFailure;
    }

    /// Continues a loop that another thread has run before. Must be called only once.
    public void resume(Loop given) {
        loop = given;
        host.execute(turn);
    }

    @Override
    public void wake() {
        if (!woken.get() && woken.compareAndSet(false, true)) {
            host.execute(turn);
        }
    }

    /// Closes the loop between two turns, and waits for that. Must not be called on the host
    /// thread.
    @Override
    public void close() {
        if (loop != null) {
            CompletableFuture.runAsync(this::closeLoop, host).join();
        }
    }

    private void turn() {
        Loop running = loop;
        if (running == null) {
            return;
        }
        woken.set(false);
        try {
            long nowNs = clock.nowNs();
            if (running.doWork(nowNs) > 0) {
                wake();
            } else {
                wakeAt(running.nextDeadlineNs(), nowNs);
            }
        } catch (Throwable e) {
            end();
            onFailure.accept(e);
        }
    }

    /// Schedules a turn for the loop's deadline. An earlier timer is kept, because a needless turn
    /// costs less than replacing the timer.
    private void wakeAt(long deadlineNs, long nowNs) {
        if (deadlineNs < timerDeadlineNs) {
            cancelTimer();
            timerDeadlineNs = deadlineNs;
            timer = host.schedule(this::onTimer, deadlineNs - nowNs, TimeUnit.NANOSECONDS);
        }
    }

    private void onTimer() {
        timerDeadlineNs = Long.MAX_VALUE;
        timer = null;
        wake();
    }

    private void closeLoop() {
        Loop running = loop;
        if (running == null) {
            return;
        }
        end();
        try {
            running.onClose();
        } catch (Throwable e) {
            onFailure.accept(e);
        }
    }

    private void end() {
        loop = null;
        woken.set(true);
        cancelTimer();
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
