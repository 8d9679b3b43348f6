package kv.member.loop;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A platform thread that runs one or more loops until it is closed.
///
/// When no loop has work, the thread parks until [#wake()] or the earliest deadline. An exception
/// in a loop is final: the thread ends, and the failure handler stops the process. The thread is
/// never interrupted, because an interrupt would close its file channels.
public final class LoopThread implements Wakeup, AutoCloseable {

    /// Stack size that suffices for the most deeply nested transactions that etcd accepts, because
    /// they are decoded and applied recursively. The memory is reserved but only committed when
    /// used.
    public static final long STACK_BYTES = 64L << 20;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Thread thread;
    private final Clock clock;
    private final Consumer<Throwable> onFailure;
    private List<? extends Loop> loops = List.of();
    private boolean fresh;
    private volatile boolean resting;
    private volatile boolean stopping;
    /// Odd during a round, and while the loops are closed.
    private final AtomicLong phase = new AtomicLong();
    private volatile UnaryOperator<List<? extends Loop>> parting;

    /// @param name the thread's name, such as `kvd-raft`
    /// @param onFailure called on this thread with the exception that ended it
    public LoopThread(String name, Clock clock, Consumer<Throwable> onFailure) {
        this.clock = clock;
        this.onFailure = onFailure;
        this.thread = new Runner(this::run, name);
    }

    /// Whether the caller runs on any [LoopThread].
    public static boolean isCurrent() {
        return Thread.currentThread() instanceof Runner;
    }

    /// Starts the thread with new loops. Each round runs all loops in this order. Must be called
    /// only once.
    public void start(List<? extends Loop> loops) {
        begin(loops, true);
    }

    /// Starts the thread with loops that another thread has run before, so [Loop#onStart] is not
    /// called. Must be called only once.
    public void resume(List<? extends Loop> loops) {
        begin(loops, false);
    }

    private void begin(List<? extends Loop> loops, boolean fresh) {
        this.loops = List.copyOf(loops);
        this.fresh = fresh;
        thread.start();
    }

    /// Hands over loops between two rounds. Any thread; must be called only once.
    ///
    /// @param takers called on this thread with its loops; returns those that it still runs. With
    ///     none, the thread ends
    public void part(UnaryOperator<List<? extends Loop>> takers) {
        parting = takers;
        wake();
    }

    /// Blocks another thread until the loops of this one have made a condition true. It polls, so
    /// it is for waits that are rare and long.
    ///
    /// @throws IllegalStateException if this thread has ended
    public void await(BooleanSupplier condition) {
        wake();
        while (!condition.getAsBoolean()) {
            if (!thread.isAlive()) {
                throw new IllegalStateException(thread.getName() + " has ended");
            }
            LockSupport.parkNanos(this, POLL_NS);
        }
    }

    /// A number for the round that is running; 0 between two rounds. Any thread.
    public long currentRound() {
        long now = phase.get();
        return now % 2 == 0 || !thread.isAlive() ? 0 : now;
    }

    private void nextPhase() {
        phase.setRelease(phase.getPlain() + 1);
    }

    @Override
    public void wake() {
        if (resting) {
            resting = false;
            LockSupport.unpark(thread);
        }
    }

    /// Stops the thread: the current round ends, then the loops are closed. Waits for the end of
    /// the thread, unless called on the thread itself.
    @Override
    public void close() {
        stopping = true;
        resting = true;
        wake();
        if (Thread.currentThread() == thread || !thread.isAlive()) {
            return;
        }
        boolean interrupted = false;
        while (true) {
            try {
                thread.join();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            if (fresh) {
                loops.forEach(Loop::onStart);
            }
            while (!stopping && !loops.isEmpty()) {
                if (parting != null) {
                    giveAway();
                } else if (round() == 0) {
                    rest();
                }
            }
            nextPhase();
            loops.forEach(Loop::onClose);
        } catch (Throwable e) {
            onFailure.accept(e);
        }
    }

    private void giveAway() {
        UnaryOperator<List<? extends Loop>> takers = parting;
        parting = null;
        loops = List.copyOf(takers.apply(loops));
    }

    private int round() {
        long nowNs = clock.nowNs();
        int work = 0;
        nextPhase();
        for (Loop loop : loops) {
            work += loop.doWork(nowNs);
        }
        nextPhase();
        return work;
    }

    /// Parks the thread until there is work. To miss no input, it sets `resting` first and then
    /// runs one more round:
    ///
    /// 1. Input that arrives before `resting` is set is found by that round.
    /// 2. Input that arrives later makes [#wake()] see `resting`, and unpark the thread.
    private void rest() {
        resting = true;
        if (stopping || parting != null || round() > 0) {
            resting = false;
            return;
        }
        long waitNs = earliestDeadlineNs();
        if (waitNs == Long.MAX_VALUE) {
            park();
        } else {
            long delayNs = waitNs - clock.nowNs();
            if (delayNs > 0 && resting) {
                LockSupport.parkNanos(this, delayNs);
            }
        }
        resting = false;
    }

    private void park() {
        if (resting) {
            LockSupport.park(this);
        }
    }

    private long earliestDeadlineNs() {
        long earliest = Long.MAX_VALUE;
        for (Loop loop : loops) {
            earliest = Math.min(earliest, loop.nextDeadlineNs());
        }
        return earliest;
    }

    private static final class Runner extends Thread {

        Runner(Runnable loops, String name) {
            super(null, loops, name, STACK_BYTES);
        }
    }
}
