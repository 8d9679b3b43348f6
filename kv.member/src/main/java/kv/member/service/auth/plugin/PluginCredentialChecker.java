package kv.member.service.auth.plugin;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.authentication.Authenticator;
import kv.api.spi.authentication.Credential;
import kv.api.spi.authentication.Verdict;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.store.auth.Account;

/// Passes credentials to one authentication plugin for checking. Any thread.
///
/// The calls that wait for the plugin are limited in number, size and time, so a plugin whose
/// server is down delays only its own new clients. Calls with the same credential share one check.
public final class PluginCredentialChecker {

    static final int MAX_WAITING_CALLS = 1_024;
    static final int MAX_WAITING_BYTES = 16 << 20;

    private static final Log LOG = Log.of(PluginCredentialChecker.class);
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final String name;
    private final Authenticator plugin;
    private final Predicate<String> userExists;
    private final Clock clock;
    private final long timeoutMs;
    private final ConcurrentMap<Credential, CompletableFuture<Verdict>> runningChecks =
            new ConcurrentHashMap<>();
    private int waitingCallCount;
    private long waitingBytes;
    private long reportedNs;

    /// @param name the plugin's name
    /// @param userExists whether the cluster has a user of a name now
    /// @param timeoutMs how long a call waits for a verdict
    public PluginCredentialChecker(String name, Authenticator plugin, Predicate<String> userExists,
            Clock clock, long timeoutMs) {
        this.name = name;
        this.plugin = plugin;
        this.userExists = userExists;
        this.clock = clock;
        this.timeoutMs = timeoutMs;
        reportedNs = clock.nowNs() - REPORT_INTERVAL_NS;
    }

    String name() {
        return name;
    }

    /// Whether the plugin is responsible for a credential. An exception counts as no, so that a
    /// faulty plugin cannot lock out the cluster's own users.
    boolean handles(Credential credential) {
        try {
            return plugin.handles(credential);
        } catch (RuntimeException | LinkageError fault) {
            LOG.failure("the plugin " + name + " has failed to recognize a credential", fault);
            return false;
        }
    }

    /// Checks a credential, and logs why it is refused.
    ///
    /// @param requestBytes the size of the request that waits for the verdict, besides the
    ///     credential
    /// @return the verdict; empty if the client is not admitted. Fails with a [KvException] if
    ///     there is no verdict
    CompletableFuture<Optional<Verdict.Valid>> check(Credential credential, int requestBytes) {
        long bytes = (long) requestBytes + size(credential);
        if (!tryAddWaitingCall(bytes)) {
            return CompletableFuture.failedFuture(new KvException(ErrorCode.TOO_MANY_REQUESTS));
        }
        var checked = new CompletableFuture<Optional<Verdict.Valid>>();
        joinOrStartCheck(credential).whenComplete((verdict, failure) -> {
            removeWaitingCall(bytes);
            if (failure == null) {
                checked.complete(verdict instanceof Verdict.Valid valid
                        ? Optional.of(valid) : Optional.empty());
            } else {
                // Without the prefix, the gRPC proxy would stop using this member for all clients.
                checked.completeExceptionally(new KvException(StatusCode.UNAVAILABLE,
                        "etcdserver: the plugin " + name + " cannot check the credentials now;"
                                + " try again, or see the member's log"));
            }
        });
        return checked;
    }

    private static int size(Credential credential) {
        return switch (credential) {
            case Credential.Token token -> token.text().length();
            case Credential.Password login -> login.name().length() + login.text().length();
        };
    }

    /// Counts a waiting call, unless too many calls or bytes wait. The first call is admitted
    /// whatever its size, because the request size limit can be configured larger.
    private synchronized boolean tryAddWaitingCall(long bytes) {
        if (waitingCallCount == MAX_WAITING_CALLS
                || waitingCallCount > 0 && waitingBytes + bytes > MAX_WAITING_BYTES) {
            return false;
        }
        waitingCallCount++;
        waitingBytes += bytes;
        return true;
    }

    private synchronized void removeWaitingCall(long bytes) {
        waitingCallCount--;
        waitingBytes -= bytes;
    }

    private CompletableFuture<Verdict> joinOrStartCheck(Credential credential) {
        var own = new CompletableFuture<Verdict>();
        CompletableFuture<Verdict> earlier = runningChecks.putIfAbsent(credential, own);
        if (earlier != null) {
            return earlier;
        }
        askPlugin(credential).thenApply(this::applyRules).whenComplete((verdict, failure) -> {
            runningChecks.remove(credential);
            if (failure == null) {
                own.complete(verdict);
            } else {
                report(failure instanceof CompletionException ? failure.getCause() : failure);
                own.completeExceptionally(failure);
            }
        });
        return own;
    }

    /// Logs a failed check at most every ten seconds, because clients retry many times a second.
    private synchronized void report(Throwable failure) {
        long nowNs = clock.nowNs();
        if (nowNs - reportedNs >= REPORT_INTERVAL_NS) {
            reportedNs = nowNs;
            LOG.warn("failed to check credentials", "plugin", name, "error", failure);
        }
    }

    private CompletableFuture<Verdict> askPlugin(Credential credential) {
        var answer = new CompletableFuture<Verdict>();
        try {
            plugin.check(credential).whenComplete((verdict, failure) -> {
                if (failure == null) {
                    answer.complete(verdict);
                } else {
                    answer.completeExceptionally(failure);
                }
            });
        } catch (RuntimeException | LinkageError fault) {
            answer.completeExceptionally(fault);
        }
        if (!answer.isDone()) {
            clock.after(timeoutMs, () -> answer.completeExceptionally(
                    new TimeoutException("no verdict within " + timeoutMs + " ms")));
        }
        return answer;
    }

    private Verdict applyRules(Verdict given) {
        Verdict verdict = switch (given) {
            case Verdict.Valid valid when valid.user().equals(Account.ROOT) -> new Verdict.Invalid(
                    "a plugin cannot admit the user root; grant the role root to another user");
            case Verdict.Valid valid when !userExists.test(valid.user()) -> new Verdict.Invalid(
                    "the user " + valid.user() + " does not exist; add it to admit this client");
            case Verdict.Valid valid -> given;
            case Verdict.Invalid invalid -> given;
        };
        if (verdict instanceof Verdict.Invalid invalid) {
            LOG.warn("refused credentials", "plugin", name, "reason", invalid.reason());
        }
        return verdict;
    }
}
