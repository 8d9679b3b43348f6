package kv.simulation.cluster;

import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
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
    private final Map<Loop, Slowness> slow = new HashMap<>();
    /// The loops that the current round has yet to run.
    private Iterator<Loop> round = Collections.emptyIterator();
    private long roundNs;
    private int work;

    private record Slowness(long turnNs, long untilNs) {
    }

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

    /// The end of the latest stall.
    long stalledNs() {
        return stalledNs;
    }

    /// For a period, makes each turn in which a loop has work take this long. The rest of the round
    /// runs after that, with the time at which the round began.
    void slowDown(Loop loop, long turnNs, long periodNs) {
        slow.put(loop, new Slowness(turnNs, world.timeline().nowNs() + periodNs));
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
        if (!finishRound()) {
            at(stalledNs);
            return;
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

    /// Begins or continues a round. Returns false if a stall interrupts it.
    private boolean finishRound() {
        while (stalledNs <= world.timeline().nowNs()) {
            if (!round.hasNext()) {
                round = loops.iterator();
                roundNs = clock.nowNs();
                work = 0;
            }
            Loop loop = round.next();
            int done = loop.doWork(roundNs);
            work += done;
            Slowness slowness = slow.get(loop);
            if (done > 0 && slowness != null && world.timeline().nowNs() < slowness.untilNs()) {
                stall(slowness.turnNs());
            }
            if (!round.hasNext()) {
                return true;
            }
        }
        return false;
    }
}
