package kv.recipes;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.Lease;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/// A lease that is renewed in the background, for keys of your own. Locks, elections and
/// registrations need none, because they manage their leases themselves. Thread-safe.
///
/// The session is lost a tenth of the TTL before the cluster can let the lease expire, by the clock
/// of this JVM. If somebody revokes the lease, the session learns it at its next renewal, within a
/// third of the TTL. A lost session stays lost: close it, and open another.
public final class Session implements AutoCloseable {

    private final CompletableFuture<RenewedLease> lease = new CompletableFuture<>();
    private final CompletableFuture<Boolean> lost = new CompletableFuture<>();

    private Session() {
    }

    /// Gets a lease, and starts to renew it.
    ///
    /// @param ttl rounded up to seconds; the cluster may raise it to its minimum
    /// @throws TimeoutException if the cluster does not answer in 30 seconds
    public static Session open(Client client, Duration ttl)
            throws InterruptedException, TimeoutException {
        Duration wholeTtl = RenewedLease.checkTtl(ttl);
        Lease leases = client.getLeaseClient();
        var session = new Session();
        Loop.run(() -> RenewedLease.grant(leases, wholeTtl, () -> !session.lost.isDone(),
                session::onGrant, session.lease::completeExceptionally));
        Loop.awaitStart(session.lease, Loop.START_WAIT, session::close);
        return session;
    }

    private void onGrant(RenewedLease granted) {
        granted.onLoss(() -> lost.complete(true));
        lease.complete(granted);
    }

    /// The ID to put keys with.
    public long leaseId() {
        return lease.join().id();
    }

    /// Whether the session is neither lost nor closed.
    public boolean isAlive() {
        return !lost.isDone() && lease.join().isAlive();
    }

    /// Runs an action on a new thread when the session is lost, or at once if it has been. Closing
    /// is no loss.
    public void onLoss(Runnable action) {
        Loop.onLoss(lost, action);
    }

    /// Waits until the session is lost or closed, and returns false if the timeout comes first.
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        return Loop.awaitDone(lost, timeout);
    }

    /// Revokes the lease, which deletes its keys. Waits up to two seconds for the cluster, and then
    /// goes on in the background.
    @Override
    public void close() {
        lost.complete(false);
        var revoked = new CompletableFuture<Void>();
        Loop.run(() -> {
            if (lease.state() == CompletableFuture.State.SUCCESS) {
                lease.join().revoke(() -> revoked.complete(null));
            } else {
                revoked.complete(null);
            }
        });
        Loop.awaitCleanUp(revoked);
    }
}
