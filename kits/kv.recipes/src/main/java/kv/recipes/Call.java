package kv.recipes;

import io.etcd.jetcd.common.exception.EtcdException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A request that is sent until it is answered, refused or no longer wanted. Runs on the loop.
///
/// jetcd sends each request to the next member, and can neither cancel it nor limit its time. So a
/// request that is safe to repeat is sent again while earlier tries are open, and the first answer
/// counts. Each open try doubles the wait, so that few pile up in an outage.
final class Call<T> {

    /// The time after which an unanswered request is taken for lost.
    static final Duration FIRST_WAIT = Duration.ofMillis(500);

    private static final long FIRST_PAUSE_MS = 20;
    private static final long MAX_PAUSE_MS = 500;

    private final Supplier<CompletableFuture<T>> request;
    private final boolean isRepeatable;
    private final BooleanSupplier wanted;
    private final Consumer<T> onAnswer;
    private final Consumer<EtcdException> onRefusal;
    private Future<?> nextTry = CompletableFuture.completedFuture(null);
    private long pauseMs = FIRST_PAUSE_MS;
    private int openTries;
    private boolean isDone;

    private Call(Supplier<CompletableFuture<T>> request, boolean isRepeatable,
            BooleanSupplier wanted, Consumer<T> onAnswer, Consumer<EtcdException> onRefusal) {
        this.request = request;
        this.isRepeatable = isRepeatable;
        this.wanted = wanted;
        this.onAnswer = onAnswer;
        this.onRefusal = onRefusal;
    }

    /// Starts a request that is safe to repeat. Neither callback runs once it is not wanted.
    static <T> void start(Supplier<CompletableFuture<T>> request, BooleanSupplier wanted,
            Consumer<T> onAnswer, Consumer<EtcdException> onRefusal) {
        new Call<>(request, true, wanted, onAnswer, onRefusal).send();
    }

    /// Starts a request that is only sent again after a member has turned it away.
    static <T> void startOnce(Supplier<CompletableFuture<T>> request, BooleanSupplier wanted,
            Consumer<T> onAnswer, Consumer<EtcdException> onRefusal) {
        new Call<>(request, false, wanted, onAnswer, onRefusal).send();
    }

    /// Sends a request for another thread, which waits for the answer.
    ///
    /// @param isRepeatable false to send it as [#startOnce] does
    static <T> T await(Supplier<CompletableFuture<T>> request, boolean isRepeatable,
            Duration timeout) throws InterruptedException, TimeoutException {
        var result = new CompletableFuture<T>();
        Loop.run(new Call<>(request, isRepeatable, () -> !result.isDone(), result::complete,
                result::completeExceptionally)::send);
        try {
            return Loop.await(result, timeout);
        } finally {
            result.cancel(false);
        }
    }

    private void send() {
        if (!wanted.getAsBoolean()) {
            return;
        }
        if (isRepeatable) {
            sendAfter(FIRST_WAIT.toMillis() << Math.min(openTries, 20));
        }
        openTries++;
        try {
            request.get().whenComplete((answer, failure) -> Loop.run(() -> onEnd(answer, failure)));
        } catch (RuntimeException e) {
            Loop.run(() -> onEnd(null, e));
        }
    }

    private void sendAfter(long delayMs) {
        nextTry.cancel(false);
        nextTry = Loop.after(Duration.ofMillis(delayMs), this::send);
    }

    private void onEnd(T answer, Throwable thrown) {
        openTries--;
        if (isDone || !wanted.getAsBoolean()) {
            return;
        }
        EtcdException failure = thrown == null ? null : Failures.of(thrown);
        if (failure != null
                && (isRepeatable ? Failures.isPassing(failure) : Failures.isTurnedAway(failure))) {
            Loop.LOG.log(Level.DEBUG, "a request is sent again", failure);
            sendAfter(pauseMs);
            pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS);
            return;
        }
        isDone = true;
        nextTry.cancel(false);
        if (failure == null) {
            onAnswer.accept(answer);
        } else {
            onRefusal.accept(failure);
        }
    }
}
