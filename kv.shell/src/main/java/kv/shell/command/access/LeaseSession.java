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
import kv.shell.session.OutageRetry;

/// The lease of a running `lock` or `elect` command: renewed until the command ends, then revoked.
/// Also handles Ctrl-C, so that the command can release its key before it ends.
///
/// Used by the command's thread. Renewals run one after the other on a background thread. They go
/// on after Ctrl-C and during an outage, because a program may still run under the lock.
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
    /// Whether the command holds its key. Before that, it can outwait an outage of any length: a
    /// new leader extends the lease, and the queue finds out whether the key is left.
    private volatile boolean holding;
    /// Whether the command has ended.
    private volatile boolean over;

    LeaseSession(Connection connection, long ttlSeconds) {
        this.connection = connection;
        LeaseGrantResponse granted = connection.call(LeaseService.class,
                (service, call, reply) -> service.leaseGrant(
                        call, LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build(), reply));
        id = granted.getID();
        ttl = Duration.ofSeconds(granted.getTTL());
        interrupt = Interrupt.ofHolder(connection, this::interrupt);
        renewAfter(ttl.toMillis() / SHARE);
    }

    long id() {
        return id;
    }

    private void interrupt() {
        connection.cancel();
        interrupted.complete(true);
    }

    private void renewAfter(long pauseMs) {
        CompletableFuture.delayedExecutor(pauseMs, TimeUnit.MILLISECONDS).execute(this::renew);
    }

    private void renew() {
        if (over) {
            return;
        }
        try {
            renewed(KeepAlive.once(connection,
                    LeaseKeepAliveRequest.newBuilder().setID(id).build(), ttl.dividedBy(SHARE)));
        } catch (KvException | CommandFailure failed) {
            connection.forgetToken(); // it may have expired
            if (holding && System.nanoTime() - renewedNs >= ttl.toNanos()) {
                interrupted.complete(false);
            }
            renewAfter(OutageRetry.RETRY_MS);
        }
    }

    private void renewed(LeaseKeepAliveResponse answer) {
        if (answer.getTTL() > 0) {
            renewedNs = System.nanoTime();
            renewAfter(ttl.toMillis() / SHARE);
        } else {
            interrupted.complete(false);
        }
    }

    /// Whether the user has pressed Ctrl-C.
    boolean interrupted() {
        return interrupt.pressed();
    }

    /// Holds the command's key until the user presses Ctrl-C.
    ///
    /// @param expired the error message if the lease expires first
    void awaitInterrupt(String expired) {
        holding = true;
        if (!interrupted.join()) {
            throw new CommandFailure(ExitCode.ERROR, expired);
        }
    }

    /// Revokes the lease, which deletes its keys. A signal does not cancel that: one that is sent
    /// to the whole group of processes may end the program before it arrives here.
    @Override
    public void close() {
        over = true;
        try (interrupt) {
            connection.<LeaseService, LeaseRevokeResponse>callAside(LeaseService.class,
                    connection.timeout().limit(), (service, call, reply) -> service.leaseRevoke(
                            call, LeaseRevokeRequest.newBuilder().setID(id).build(), reply));
        } catch (KvException | CommandFailure gone) {
            // The lease expires by itself.
        }
    }
}
