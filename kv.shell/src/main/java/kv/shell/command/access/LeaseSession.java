package kv.shell.command.access;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseKeepAliveRequest;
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
/// Tells a holder when it must stop. Also handles Ctrl-C, so that the command can release its key
/// before it ends.
///
/// The server counts the TTL from a moment after a renewal was sent. So a holder that counts from
/// the sending, and stops a little earlier, never overlaps with the next one. A command that still
/// waits can outwait an outage of any length: a new leader extends the lease, and the queue finds
/// out whether the key is left.
///
/// Used by the command's thread. One background thread renews the lease, and one watches the held
/// key. They go on after Ctrl-C, because a program may still run under the lock.
final class LeaseSession implements AutoCloseable {

    private static final int RENEWALS_PER_TTL = 3;
    private static final int GRACES_PER_TTL = 10;
    private static final Duration MAX_GRACE = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final String KEY_GONE = "its key was deleted, or its lease has ended";
    private static final String NOT_RENEWED = "its lease could not be renewed in time";

    private final Connection connection;
    /// For the watch of the held key.
    private final Connection guard;
    private final long id;
    private final Duration ttl;
    private final CompletableFuture<Void> interrupted = new CompletableFuture<>();
    /// Completes with the reason why the command no longer holds its key.
    private final CompletableFuture<String> lost = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Interrupt interrupt;
    /// When the last successful renewal was sent.
    private volatile long renewedNs = System.nanoTime();

    LeaseSession(Connection connection, long ttlSeconds) {
        this.connection = connection;
        LeaseGrantResponse granted = connection.call(LeaseService.class,
                (service, call, reply) -> service.leaseGrant(
                        call, LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build(), reply));
        id = granted.getID();
        ttl = Duration.ofSeconds(granted.getTTL());
        guard = connection.forGuard();
        interrupt = Interrupt.ofHolder(connection, this::interrupt);
        Thread.startVirtualThread(this::renewUntilClosed);
    }

    long id() {
        return id;
    }

    /// How long a program may take to end after it was asked to. A holder stops twice this time
    /// before its lease can end.
    Duration grace() {
        Duration share = ttl.dividedBy(GRACES_PER_TTL);
        return share.compareTo(MAX_GRACE) < 0 ? share : MAX_GRACE;
    }

    private void interrupt() {
        connection.cancel();
        interrupted.complete(null);
    }

    private Duration age() {
        return Duration.ofNanos(System.nanoTime() - renewedNs);
    }

    /// How long a holder may go on without another renewal.
    private Duration safeTime() {
        return ttl.minus(grace().multipliedBy(2)).minus(age());
    }

    private void renewUntilClosed() {
        Duration interval = ttl.dividedBy(RENEWALS_PER_TTL);
        Duration pause = interval.minus(age());
        while (!await(closed, pause)) {
            long sentNs = System.nanoTime();
            try {
                if (KeepAlive.once(connection, LeaseKeepAliveRequest.newBuilder().setID(id).build(),
                        interval).getTTL() <= 0) {
                    lost.complete(KEY_GONE);
                    return;
                }
                renewedNs = sentNs;
                pause = interval.minus(age());
            } catch (KvException | CommandFailure failed) {
                connection.forgetToken(); // it may have expired
                pause = Duration.ofMillis(Math.min(OutageRetry.RETRY_MS, grace().toMillis()));
            }
        }
    }

    /// Whether the user has pressed Ctrl-C.
    boolean interrupted() {
        return interrupt.pressed();
    }

    /// Begins to hold the key that has reached the front of its queue. After an outage, this waits
    /// for a renewal, because the last one may be too old to rely on.
    ///
    /// @param expired the error message if the key is lost first
    void hold(LockQueue queue, String expired) {
        LockQueue watched = queue.through(guard);
        Thread.startVirtualThread(() -> watch(watched));
        Future<?> end = CompletableFuture.anyOf(lost, interrupted);
        while (age().compareTo(ttl.dividedBy(2)) > 0 && !await(end, POLL_INTERVAL)) {
            // The background thread renews.
        }
        if (interrupted()) {
            throw OutageRetry.canceled();
        }
        if (lost.isDone()) {
            throw failure(expired, lost.join());
        }
    }

    /// A refusal, as by a rate limit, says nothing about the key.
    private void watch(LockQueue queue) {
        do {
            try {
                queue.awaitRemoval();
                lost.complete(KEY_GONE);
                return;
            } catch (KvException | CommandFailure refused) {
                guard.forgetToken();
            } catch (IllegalStateException sessionClosed) {
                return; // the command has ended before this thread got to run
            }
        } while (!await(closed, grace()));
    }

    /// Holds the key until something has ended.
    ///
    /// @return the reason if the holder must stop first
    Optional<String> holdUntil(CompletableFuture<?> end) {
        Future<?> either = CompletableFuture.anyOf(lost, end);
        while (!await(either, safeTime())) {
            if (!safeTime().isPositive()) {
                lost.complete(NOT_RENEWED);
            }
        }
        return Optional.ofNullable(lost.getNow(null));
    }

    /// Holds the key until the user presses Ctrl-C.
    ///
    /// @param expired the error message if the key is lost first
    void holdUntilInterrupt(String expired) {
        holdUntil(interrupted).ifPresent(reason -> {
            throw failure(expired, reason);
        });
    }

    /// Returns the reason if the key may have been lost just before now, and the news is under way.
    Optional<String> recentLoss(LockQueue queue) {
        boolean renewedInTime = safeTime().isPositive();
        try {
            return Optional.of(KEY_GONE).filter(reason -> !queue.isQueued());
        } catch (KvException | CommandFailure unknown) {
            return Optional.of(NOT_RENEWED).filter(reason -> !renewedInTime);
        }
    }

    private static CommandFailure failure(String expired, String reason) {
        return new CommandFailure(ExitCode.ERROR, expired + ": " + reason);
    }

    /// Returns whether an event has happened in time.
    private static boolean await(Future<?> event, Duration limit) {
        try {
            event.get(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException | ExecutionException e) {
            throw new CommandFailure(ExitCode.INTERRUPTED, "interrupted");
        }
    }

    /// Revokes the lease, which deletes its keys. A signal does not cancel that: one that is sent
    /// to the whole group of processes may end the program before it arrives here.
    @Override
    public void close() {
        closed.complete(null);
        guard.interrupted(true);
        guard.cancel();
        try (interrupt) {
            connection.<LeaseService, LeaseRevokeResponse>callAside(LeaseService.class,
                    connection.timeout().limit(), (service, call, reply) -> service.leaseRevoke(
                            call, LeaseRevokeRequest.newBuilder().setID(id).build(), reply));
        } catch (KvException | CommandFailure gone) {
            // The lease expires by itself.
        }
    }
}
