package kv.member.loop;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;

/// Collects responses during one iteration of a loop, and passes them to the event loops that own
/// the connections. Each event loop gets all its responses in one task, which costs one wake-up.
/// Confined to the loop that owns it.
public final class Outbox {

    private static final int FIRST_CAPACITY = 64;

    private final List<Executor> targets = new ArrayList<>();
    private final List<ArrayList<Runnable>> batches = new ArrayList<>();

    /// Adds a task for `target`; it runs after the next [#flush()].
    public void add(Executor target, Runnable task) {
        for (int i = 0; i < targets.size(); i++) {
            if (targets.get(i) == target) {
                batches.get(i).add(task);
                return;
            }
        }
        targets.add(target);
        ArrayList<Runnable> batch = new ArrayList<>(FIRST_CAPACITY);
        batch.add(task);
        batches.add(batch);
    }

    /// Passes all collected tasks to their event loops.
    public void flush() {
        for (int i = 0; i < targets.size(); i++) {
            List<Runnable> batch = batches.get(i);
            targets.get(i).execute(() -> run(batch.iterator()));
        }
        targets.clear();
        batches.clear();
    }

    /// Runs the collected tasks of one event loop. If a task throws an exception, the remaining
    /// ones, which respond to other clients, still run, and the event loop reports the exception.
    private static void run(Iterator<Runnable> rest) {
        try {
            while (rest.hasNext()) {
                rest.next().run();
            }
        } finally {
            if (rest.hasNext()) {
                run(rest);
            }
        }
    }
}
