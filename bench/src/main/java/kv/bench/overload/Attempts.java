package kv.bench.overload;

import io.grpc.Status;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/// The calls of one load, with retries. A count waits for the calls that it covers, which end at
/// their deadline. Thread-safe.
final class Attempts {

    private final Queue<Attempt> all;

    /// @param failure completes with null after an answer
    private record Attempt(long sentNs, CompletableFuture<Throwable> failure) {
    }

    Attempts() {
        this(List.of());
    }

    private Attempts(List<Attempt> some) {
        all = new ConcurrentLinkedQueue<>(some);
    }

    /// Adds a call, and returns how it ends.
    CompletableFuture<Outcome> add(long sentNs, CompletableFuture<?> call) {
        var attempt = new Attempt(sentNs, call.handle((_, failure) -> failure));
        all.add(attempt);
        return attempt.failure().thenApply(Outcome::of);
    }

    /// The attempts that were sent in this period.
    Attempts sentBetween(long fromNs, long toNs) {
        return new Attempts(all.stream()
                .filter(one -> one.sentNs() - fromNs >= 0 && one.sentNs() - toNs < 0).toList());
    }

    long count(Outcome outcome) {
        return failures().filter(failure -> Outcome.of(failure) == outcome).count();
    }

    /// Whether there are attempts, and at least 99 % of them were answered.
    boolean nearlyAllSucceed() {
        return !all.isEmpty() && 100 * count(Outcome.ANSWER) >= 99L * all.size();
    }

    private Stream<Throwable> failures() {
        return all.stream().map(one -> one.failure().join());
    }

    /// All counts, and the first of the other errors.
    String summary() {
        return String.format(Locale.ROOT, "%,d answers, %,d refusals, %,d timeouts, %,d errors",
                count(Outcome.ANSWER), count(Outcome.REFUSAL), count(Outcome.TIMEOUT),
                count(Outcome.ERROR))
                + failures().filter(failure -> Outcome.of(failure) == Outcome.ERROR).findFirst()
                        .map(Status::fromThrowable)
                        .map(first -> " (" + first.getCode() + ": " + first.getDescription() + ")")
                        .orElse("");
    }
}
