package kv.transport.tls.file;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Looks for changes of all watched files in one task, because waking a thread costs more than
/// looking. While that task hangs in a file, each is checked on its own. Any thread.
final class FileCheckTimer {

    private final Executor timer;
    private final Executor threads;
    private final Set<Watch> watches = Collections.newSetFromMap(new WeakHashMap<>());
    private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);
    private boolean scheduled;

    /// Files that are read together.
    interface Watch {

        /// May hang.
        boolean hasChanged();

        /// Has another thread check the files, and read them after a change.
        void startCheck();
    }

    /// @param timer runs a task after the interval between two checks
    FileCheckTimer(Executor timer, Executor threads) {
        this.timer = timer;
        this.threads = threads;
    }

    /// Checks a watch until it is removed or no longer referenced.
    synchronized void add(Watch watch) {
        watches.add(watch);
        if (!scheduled) {
            timer.execute(this::tick);
            scheduled = true;
        }
    }

    synchronized void remove(Watch watch) {
        watches.remove(watch);
    }

    private synchronized void tick() {
        List<Watch> all = List.copyOf(watches);
        scheduled = !all.isEmpty();
        if (!scheduled) {
            return;
        }
        timer.execute(this::tick); // first, because the rest fails if no thread can be created
        if (round.isDone()) {
            round = CompletableFuture.runAsync(() -> checkChanged(all), threads);
        } else {
            all.forEach(Watch::startCheck);
        }
    }

    private static void checkChanged(List<Watch> all) {
        for (Watch watch : all) {
            if (watch.hasChanged()) {
                watch.startCheck();
            }
        }
    }
}
