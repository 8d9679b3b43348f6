package kv.shell.command.access;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
import kv.api.pb.etcdserverpb.LeaseKeepAliveResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.api.service.LeaseService;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.Interrupt;
import kv.shell.session.KeepAlive;

/// The lease of a running `lock` or `elect` command: renewed until the command ends, then revoked.
/// Also handles Ctrl-C, so that the command can release its key before it ends.
///
/// Used by the command's thread. Renewals run one after the other on a background thread. A failed
/// renewal is retried until the TTL has passed.
final class LeaseSession implements AutoCloseable {

    private static final int SHARE = 3;

    private final Connection connection;
    private final long id;
    private final Duration ttl;
    /// Completes when the command must end: with true after Ctrl-C, with false if the lease has
    /// expired.
    private final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    private final Interrupt interrupt;
    private volatile long renewedNs = System.nanoTime();

    LeaseSession(Connection connection, long ttlSeconds) {
        this.connection = connection;
        LeaseGrantResponse granted = connection.call(LeaseService.class,
                (service, call, reply) -> service.leaseGrant(
                        call, LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build(), reply));
        id = granted.getID();
        ttl = Duration.ofSeconds(granted.getTTL());
        interrupt = new Interrupt(connection, this::interrupt);
        renewLater();
    }

    long id() {
        return id;
    }

    /// Cancels first: as soon as `interrupted` is complete, the command revokes the lease, and that
    /// call must not be cancelled.
    private void interrupt() {
        connection.cancel();
        interrupted.complete(true);
    }

    private void renewLater() {
        CompletableFuture.delayedExecutor(ttl.toNanos() / SHARE, TimeUnit.NANOSECONDS)
                .execute(this::renew);
    }

    private void renew() {
        if (interrupted.isDone()) {
            return;
        }
        try {
            renewed(KeepAlive.once(connection,
                    LeaseKeepAliveRequest.newBuilder().setID(id).build(), ttl.dividedBy(SHARE)));
        } catch (KvException | CommandFailure failed) {
            // The renewal is repeated until the TTL has passed. The token may have expired.
            connection.forgetToken();
        }
        if (System.nanoTime() - renewedNs >= ttl.toNanos()) {
            interrupted.complete(false);
        }
        renewLater();
    }

    private void renewed(LeaseKeepAliveResponse answer) {
        if (answer.getTTL() > 0) {
            renewedNs = System.nanoTime();
        } else {
            interrupted.complete(false);
        }
    }

    /// Whether the user has pressed Ctrl-C.
    boolean interrupted() {
        return interrupt.pressed();
    }

    /// Waits until the user presses Ctrl-C.
    ///
    /// @param expired the error message if the lease expires first
    void awaitInterrupt(String expired) {
        if (!interrupted.join()) {
            throw new CommandFailure(ExitCode.ERROR, expired);
        }
    }

    /// Revokes the lease, which deletes its keys.
    @Override
    public void close() {
        interrupt.close();
        interrupted.complete(false);
        try {
            connection.<LeaseService, LeaseRevokeResponse>call(LeaseService.class,
                    (service, call, reply) -> service.leaseRevoke(
                            call, LeaseRevokeRequest.newBuilder().setID(id).build(), reply));
        } catch (KvException | CommandFailure gone) {
            // The lease expires by itself.
        }
    }
}
