package kv.recipes;

import io.etcd.jetcd.Lease;
import io.etcd.jetcd.common.exception.ErrorCode;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.options.LeaseOption;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// A lease that is renewed until it is lost or given up. Runs on the loop; any thread may read it.
///
/// The server counts the TTL from a moment after a renewal was sent. So the lease counts as lost
/// when nine tenths of the TTL have passed since the last answered renewal was *sent*.
final class RenewedLease {

    private final Lease leases;
    private final long id;
    private final Duration ttl;
    private Runnable onLoss = () -> { };
    private Future<?> renewal;
    private Future<?> expiry = CompletableFuture.completedFuture(null);
    private Deadline validUntil;
    private boolean hasEnded;

    private RenewedLease(Lease leases, long id, Duration ttl, Deadline sent) {
        this.leases = leases;
        this.id = id;
        this.ttl = ttl;
        extend(sent);
    }

    /// Rounds a TTL up to seconds.
    static Duration checkTtl(Duration ttl) {
        if (!ttl.isPositive()) {
            throw new IllegalArgumentException("the TTL must be positive, but is " + ttl);
        }
        return Duration.ofSeconds(ttl.plusNanos(999_999_999).toSeconds());
    }

    /// Asks for a lease. Those of surplus tries have no keys, and expire.
    static void grant(Lease leases, Duration ttl, BooleanSupplier wanted,
            Consumer<RenewedLease> onGrant, Consumer<EtcdException> onRefusal) {
        Deadline sent = Deadline.after(Duration.ZERO);
        Call.start(() -> leases.grant(ttl.toSeconds()), wanted, answer -> {
            Duration granted = Duration.ofSeconds(answer.getTTL());
            if (sent.plus(granted.dividedBy(2)).hasPassed()) {
                grant(leases, ttl, wanted, onGrant, onRefusal); // too little time is left to renew
            } else {
                onGrant.accept(new RenewedLease(leases, answer.getID(), granted, sent));
            }
        }, onRefusal);
    }

    long id() {
        return id;
    }

    Duration ttl() {
        return ttl;
    }

    /// Reads the clock, because the loop may not have run since a pause of the JVM. Once false, it
    /// stays false.
    synchronized boolean isAlive() {
        return !hasEnded && !validUntil.hasPassed();
    }

    /// Replaces the action for a loss.
    void onLoss(Runnable action) {
        onLoss = action;
    }

    private synchronized void extend(Deadline sent) {
        if (validUntil == null || isAlive()) {
            validUntil = sent.plus(ttl.minus(ttl.dividedBy(10)));
            expiry.cancel(false);
            expiry = Loop.after(validUntil.remaining(), () -> lose("no renewal was answered"));
            renewal = Loop.after(sent.plus(ttl.dividedBy(3)).remaining(), this::renew);
        }
    }

    private void renew() {
        Deadline sent = Deadline.after(Duration.ZERO);
        Call.start(this::sendRenewal, this::isAlive, answer -> extend(sent), refusal -> {
            if (refusal.getErrorCode() != ErrorCode.NOT_FOUND
                    && Failures.report("the renewal of a lease", refusal)) {
                renewal = Loop.after(Call.FIRST_WAIT, this::renew);
            } else {
                lose(refusal.getMessage());
            }
        });
    }

    /// jetcd replaces an expired token only in calls other than renewals.
    private CompletableFuture<LeaseKeepAliveResponse> sendRenewal() {
        return leases.keepAliveOnce(id).exceptionallyCompose(failure ->
                Failures.of(failure).getMessage().contains("auth")
                        ? leases.timeToLive(id, LeaseOption.builder().withAttachedKeys().build())
                                .thenCompose(loggedIn -> leases.keepAliveOnce(id))
                        : CompletableFuture.failedFuture(failure));
    }

    private void lose(String reason) {
        Loop.LOG.log(Level.WARNING, "the lease " + Long.toHexString(id) + " is lost: " + reason);
        stopRenewing();
        onLoss.run();
    }

    synchronized void stopRenewing() {
        hasEnded = true;
        renewal.cancel(false);
        expiry.cancel(false);
    }

    /// Ends the lease and deletes its keys. It tries for one TTL, after which the lease expires.
    void revoke(Runnable onDone) {
        stopRenewing();
        Deadline expired = Deadline.after(ttl);
        Call.start(() -> leases.revoke(id), () -> !expired.hasPassed(), answer -> onDone.run(),
                goneOrLeftToExpire -> onDone.run());
    }
}
