package kv.simulation.cluster;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import kv.member.loop.Loop;

/// The event loop that runs the callbacks of a member's client connections.
final class EventLoop implements Loop, Executor {

    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private SimulatedThread thread;

    void runOn(SimulatedThread turns) {
        thread = turns;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        thread.wake();
    }

    @Override
    public int doWork(long nowNs) {
        int work = tasks.size();
        for (int n = 0; n < work; n++) {
            tasks.remove().run();
        }
        return work;
    }
}
