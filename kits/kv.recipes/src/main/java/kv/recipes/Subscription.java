package kv.recipes;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchResponse;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/// A watch that ends at its first trouble, after which its owner reads again. Runs on the loop.
///
/// It is never resumed. jetcd's own resumption can skip events, and no revision is a safe place to
/// resume at after a restore that has lowered the revision.
final class Subscription {

    /// The time after which the owner of a few keys reads them again, in case its watch is with a
    /// member that has fallen silent.
    static final Duration READ_INTERVAL = Duration.ofSeconds(3);

    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(200);

    private final Consumer<WatchResponse> onResponse;
    private final Runnable onEnd;
    private Future<?> end = CompletableFuture.completedFuture(null);
    private Watch.Watcher watcher;
    private volatile boolean isOpen = true;

    /// @param onEnd runs at most once, and not after [#close()]
    Subscription(Watch watches, ByteSequence key, WatchOption.Builder option,
            Consumer<WatchResponse> onResponse, Runnable onEnd) {
        this.onResponse = onResponse;
        this.onEnd = onEnd;
        try {
            watcher = watches.watch(key, option.withRequireLeader(true).build(), Watch.listener(
                    response -> run(() -> this.onResponse.accept(response)),
                    failure -> run(() -> onFailure(failure)),
                    () -> run(() -> onFailure(null))));
        } catch (RuntimeException e) {
            onFailure(e);
        }
    }

    private void run(Runnable step) {
        if (isOpen) {
            Loop.run(() -> {
                if (isOpen) {
                    step.run();
                }
            });
        }
    }

    private void onFailure(Throwable failure) {
        Loop.LOG.log(Level.DEBUG, "a watch has ended", failure);
        close();
        end = Loop.after(PAUSE_AFTER_FAILURE, onEnd);
    }

    /// Ends the watch after a time, unless [#keepOpen()] comes first.
    Subscription endAfter(Duration lifetime) {
        if (isOpen) {
            end = Loop.after(lifetime, () -> {
                close();
                onEnd.run();
            });
        }
        return this;
    }

    void keepOpen() {
        end.cancel(false);
    }

    boolean isOpen() {
        return isOpen;
    }

    void requestProgress() {
        try {
            watcher.requestProgress();
        } catch (RuntimeException e) {
            onFailure(e);
        }
    }

    void close() {
        isOpen = false;
        end.cancel(false);
        if (watcher != null) {
            watcher.close();
        }
    }
}
