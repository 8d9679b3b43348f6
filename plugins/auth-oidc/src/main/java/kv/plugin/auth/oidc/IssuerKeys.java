package kv.plugin.auth.oidc;

import com.nimbusds.jose.jwk.JWK;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import kv.api.spi.plugin.PluginLog;

/// Caches the signing keys of the issuer. They are fetched again when they are old, so that a
/// withdrawn key stops working, and when none fits a token, so that a new key works. Any thread.
///
/// Fetches run one at a time and with a pause, whatever tokens arrive. A fetch that fails is
/// repeated after the pause until one succeeds. Meanwhile the last keys stay in use, and at most
/// one check waits for the next attempt.
final class IssuerKeys {

    static final Duration MAX_AGE = Duration.ofMinutes(5);
    static final Duration MIN_FETCH_INTERVAL = Duration.ofSeconds(10);

    /// The longest wait for a fetch. It is below a member's default request timeout, so that old
    /// keys can still serve the call.
    private static final int MAX_WAIT_MS = 5_000;

    private final Callable<List<JWK>> source;
    private final Executor executor;
    private final Executor afterPause;
    private final InstantSource clock;
    private final PluginLog log;
    private volatile Fetch lastFetch = new Fetch(List.of(), Instant.EPOCH, Optional.empty());
    private CompletableFuture<Fetch> runningFetch = CompletableFuture.completedFuture(lastFetch);
    private boolean closed;

    /// @param keys the keys of the last fetch that succeeded
    /// @param failure why this fetch has failed; empty if it has succeeded
    private record Fetch(List<JWK> keys, Instant endTime, Optional<String> failure) {
    }

    /// @param source fetches the keys, and blocks for a limited time
    /// @param afterPause runs a task when the [#MIN_FETCH_INTERVAL] has passed
    IssuerKeys(Callable<List<JWK>> source, Executor executor, Executor afterPause,
            InstantSource clock, PluginLog log) {
        this.source = source;
        this.executor = executor;
        this.afterPause = afterPause;
        this.clock = clock;
        this.log = log;
    }

    /// Starts the first fetch, so that the log shows a wrong setting before any client comes.
    void prefetch() {
        refresh();
    }

    /// Whether a key of the issuer fits. May wait for one fetch.
    ///
    /// @throws CompletionException if no known key fits and the issuer cannot be asked
    boolean anyMatch(Predicate<JWK> fits) {
        Fetch known = lastFetch;
        boolean found = known.keys().stream().anyMatch(fits);
        if (found && !isOlderThan(known, MAX_AGE)) {
            return true;
        }
        CompletableFuture<Fetch> next = refresh();
        if (found && known.failure().isPresent()) {
            return true;
        }
        Fetch latest = next.copy().completeOnTimeout(
                new Fetch(known.keys(), known.endTime(), Optional.of("the issuer is slow")),
                MAX_WAIT_MS, TimeUnit.MILLISECONDS).join();
        if (latest.keys() == known.keys() ? found : latest.keys().stream().anyMatch(fits)) {
            return true;
        }
        if (latest.failure().isPresent()) {
            throw new CompletionException(new IOException(latest.failure().get()));
        }
        return false;
    }

    /// Uses the absolute age, because a clock that is set back must not stop the fetches.
    private boolean isOlderThan(Fetch fetch, Duration age) {
        return Duration.between(fetch.endTime(), clock.instant()).abs().compareTo(age) >= 0;
    }

    /// Starts a fetch if one is allowed, and returns the one that is worth waiting for.
    private synchronized CompletableFuture<Fetch> refresh() {
        if (!runningFetch.isDone()) {
            return lastFetch.failure().isPresent()
                    ? CompletableFuture.completedFuture(lastFetch) : runningFetch;
        }
        if (isOlderThan(lastFetch, MIN_FETCH_INTERVAL)) {
            runningFetch = CompletableFuture.supplyAsync(this::fetch, executor);
        }
        return runningFetch;
    }

    /// Retries a failed fetch, unless another fetch has run since, which has its own retry.
    private synchronized void retry(Fetch failed) {
        if (!closed && lastFetch == failed && runningFetch.isDone()) {
            runningFetch = CompletableFuture.supplyAsync(this::fetch, executor);
        }
    }

    /// Stops retrying failed fetches.
    synchronized void close() {
        closed = true;
    }

    private Fetch fetch() {
        Fetch before = lastFetch;
        try {
            lastFetch = new Fetch(source.call(), clock.instant(), Optional.empty());
            if (before.failure().isPresent() || !lastFetch.keys().equals(before.keys())) {
                log.info("fetched the keys of the issuer",
                        "key-ids", lastFetch.keys().stream().map(JWK::getKeyID).toList());
            }
        } catch (Exception e) {
            String failure = e instanceof IOException ? e.getMessage() : e.toString();
            var failed = new Fetch(before.keys(), clock.instant(), Optional.of(failure));
            lastFetch = failed;
            afterPause.execute(() -> retry(failed));
            if (!failed.failure().equals(before.failure())) {
                log.warn("failed to fetch the keys of the issuer",
                        "error", failure, "keys-in-use", before.keys().size());
            }
        }
        return lastFetch;
    }
}
