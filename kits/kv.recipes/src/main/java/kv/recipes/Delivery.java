package kv.recipes;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KeyValue;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.recipes.Cache.Change;

/// The changes that one listener of a [Cache] has yet to get: at most one for each key.
/// Thread-safe.
final class Delivery {

    private final Consumer<List<Change>> listener;
    private final Map<ByteSequence, Change> pending = new LinkedHashMap<>();
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(0, 1, 10, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(), task -> Loop.newThread("kv-recipes-listener", task));
    private boolean isScheduled;

    Delivery(Consumer<List<Change>> listener) {
        this.listener = listener;
    }

    synchronized void add(List<Change> changes) {
        for (Change change : changes) {
            Change earlier = pending.remove(change.key());
            Change merged = earlier == null
                    ? change : new Change(change.key(), earlier.before(), change.after());
            if (!merged.before().map(Delivery::content)
                    .equals(merged.after().map(Delivery::content))) {
                pending.put(change.key(), merged);
            }
        }
        if (!pending.isEmpty() && !isScheduled) {
            isScheduled = true;
            thread.execute(this::deliver);
        }
    }

    /// Includes the value, because a restore may use a revision a second time.
    private static List<Object> content(KeyValue entry) {
        return List.of(entry.getModRevision(), entry.getCreateRevision(), entry.getLease(),
                entry.getValue());
    }

    private synchronized List<Change> take() {
        List<Change> changes = List.copyOf(pending.values());
        pending.clear();
        isScheduled = false;
        return changes;
    }

    private void deliver() {
        List<Change> changes = take();
        try {
            if (!changes.isEmpty()) {
                listener.accept(changes);
            }
        } catch (RuntimeException e) {
            Loop.LOG.log(Level.WARNING, "a listener of a cache has failed", e);
        }
    }

    synchronized void close() {
        pending.clear();
        thread.shutdown();
    }
}
