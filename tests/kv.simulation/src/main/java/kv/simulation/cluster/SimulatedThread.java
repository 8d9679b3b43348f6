package kv.simulation.cluster;

import java.util.List;
import java.util.SplittableRandom;
import kv.member.loop.Loop;
import kv.member.loop.Wakeup;
import kv.simulation.world.World;

/// Simulates a thread that runs loops. One turn of its loops is one event, scheduled shortly after
/// a wake-up or at the earliest deadline of a loop. A stall postpones it.
final class SimulatedThread implements Wakeup {

    private static final long SOONEST_NS = 1_000;
    private static final long LATEST_NS = 100_000;
    private static final long NEVER = Long.MAX_VALUE;
    /// Delay before the next turn if a loop reports a deadline in the past but has no work.
    private static final long IDLE_NS = 1_000_000;

    private final World world;
    private final MachineClock clock;
    private final TurnRunner runner;
    private final List<Loop> loops;
    private final SplittableRandom random;
    private long dueNs = NEVER;
    private long stalledNs;
    private long scheduled;

    /// Runs turns, unless the machine is down.
    interface TurnRunner {

        /// Runs a turn and handles its exceptions.
        void turn(Runnable turn);
    }

    SimulatedThread(World world, MachineClock clock, TurnRunner runner, List<Loop> loops) {
        this.world = world;
        this.clock = clock;
        this.runner = runner;
        this.loops = loops;
        this.random = world.random().split();
    }

    void start() {
        loops.forEach(Loop::onStart);
        wake();
    }

    /// Delays the next turn by this time.
    void stall(long ns) {
        stalledNs = Math.max(stalledNs, world.timeline().nowNs() + ns);
    }

    @Override
    public void wake() {
        at(world.timeline().nowNs() + SOONEST_NS + random.nextLong(LATEST_NS));
    }

    private void at(long atNs) {
        if (atNs >= dueNs) {
            return;
        }
        dueNs = atNs;
        long number = ++scheduled;
        world.timeline().after(atNs - world.timeline().nowNs(), () -> {
            if (number == scheduled) {
                runner.turn(this::turn);
            }
        });
    }

    private void turn() {
        dueNs = NEVER;
        if (stalledNs > world.timeline().nowNs()) {
            at(stalledNs);
            return;
        }
        int work = 0;
        for (Loop loop : loops) {
            work += loop.doWork(clock.nowNs());
        }
        if (work > 0) {
            wake();
            return;
        }
        long earliest = NEVER;
        for (Loop loop : loops) {
            earliest = Math.min(earliest, loop.nextDeadlineNs());
        }
        if (earliest != NEVER) {
            long delayNs = earliest - clock.nowNs();
            at(world.timeline().nowNs() + (delayNs > 0 ? clock.worldNs(delayNs) : IDLE_NS));
        }
    }
}
