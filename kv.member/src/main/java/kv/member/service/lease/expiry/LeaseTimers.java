package kv.member.service.lease.expiry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import kv.api.pb.etcdserverpb.LeaseCheckpoint;
import kv.store.column.LongColumn;
import kv.store.lease.Lease;
import kv.store.lease.Lessor;

/// The remaining time of all leases while this member leads. Confined to kvd-lease, except for
/// [#deadlineNs(Lease)]; the instance's lock protects the two columns that it reads.
///
/// The timer of a lease is a number in each column, at the lease's slot. This thread learns of
/// grants and revocations later than the lessor, where the slot may already belong to another
/// lease. So each timer has the serial number of its lease.
///
/// Times are in nanoseconds since the start of the member, so that the longest lease, nine billion
/// seconds, does not overflow.
final class LeaseTimers {

    private static final long NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    /// The time by which a restart may extend a lease: ten seconds, or a tenth of its granted time
    /// if that is more.
    private static final long MIN_GAIN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int GAIN_SHARE = 10;

    /// The part of [#MIN_GAIN_NS] that is reserved for the rounding of checkpoints and the delay of
    /// the log.
    private static final long GAIN_MARGIN_NS = TimeUnit.SECONDS.toNanos(2);

    private final Lessor lessor;
    private final long extensionNs;
    private final LongColumn serials = new LongColumn(0);
    private final LongColumn deadlinesNs = new LongColumn(DeadlineQueue.NEVER);
    /// For a lease of which the log may contain a checkpoint, the value of [#marks] when the last
    /// one was proposed or found; otherwise 0.
    private final LongColumn checkpointMarks = new LongColumn(0);
    private final DeadlineQueue expiries = new DeadlineQueue();
    private final DeadlineQueue checkpoints = new DeadlineQueue();
    private long marks;

    /// @param extensionNs additional time for each lease after a change of the leader
    LeaseTimers(Lessor lessor, long extensionNs) {
        this.lessor = lessor;
        this.extensionNs = extensionNs;
    }

    /// Finds a lease by its id. Its timer may not be started yet.
    Optional<Lease> find(long id) {
        return lessor.find(id);
    }

    /// Whether a lease is not revoked. Another one with its id does not count.
    boolean exists(Lease lease) {
        return find(lease.id()).filter(found -> found.serial() == lease.serial()).isPresent();
    }

    /// Starts the timers of all leases.
    void begin(long nowNs) {
        lessor.all().forEach(lease -> start(lease, nowNs, extensionNs));
    }

    /// Removes all timers.
    synchronized void stop() {
        serials.clear();
        deadlinesNs.clear();
        checkpointMarks.clear();
        expiries.clear();
        checkpoints.clear();
    }

    /// Starts the timer of a new lease. Does nothing if it was started before, or if the lease
    /// is already revoked.
    void granted(Lease lease, long nowNs) {
        if (serials.get(lease.slot()) < lease.serial() && exists(lease)) {
            start(lease, nowNs, 0);
        }
    }

    /// Removes the timer of a revoked lease.
    synchronized void ended(Lease lease) {
        if (hasTimer(lease)) {
            serials.release(lease.slot());
            deadlinesNs.release(lease.slot());
            checkpointMarks.release(lease.slot());
            expiries.release(lease.slot());
            checkpoints.release(lease.slot());
        }
    }

    /// The time at which a lease expires; [DeadlineQueue#NEVER] if this member does not count its
    /// time. Any thread.
    synchronized long deadlineNs(Lease lease) {
        return hasTimer(lease) ? deadlinesNs.get(lease.slot()) : DeadlineQueue.NEVER;
    }

    /// Resets the remaining time of a lease to its full time. The lease must not have expired.
    void renew(Lease lease, long nowNs) {
        expireAt(lease, add(nowNs, lease.grantedTtlSeconds() * NS_PER_SECOND));
        scheduleCheckpoint(lease, nowNs);
    }

    /// Returns the next expired lease, each only once; null if there is none.
    Lease takeExpired(long nowNs) {
        return take(expiries, nowNs);
    }

    /// Makes [#takeExpired] return an expired lease again after a delay. Does nothing if the lease
    /// has got more time in a new term.
    void tryAgain(Lease lease, long nowNs, long delayNs) {
        if (deadlineNs(lease) <= nowNs) {
            expiries.set(lease.slot(), nowNs + delayNs);
        }
    }

    /// Creates the checkpoints that are due, at most `limit`, and records them as proposed.
    ///
    /// @param ending tells the ids with a revocation in the log. They get none, because it could
    ///     shorten a new lease with the same id
    List<LeaseCheckpoint> takeCheckpoints(long nowNs, int limit, LongPredicate ending) {
        List<LeaseCheckpoint> due = new ArrayList<>();
        while (due.size() < limit) {
            Lease lease = take(checkpoints, nowNs);
            if (lease == null) {
                break;
            }
            long leftSeconds = Math.ceilDiv(deadlineNs(lease) - nowNs, NS_PER_SECOND);
            if (leftSeconds > 0 && leftSeconds < lease.grantedTtlSeconds()
                    && !ending.test(lease.id())) {
                checkpointMarks.set(lease.slot(), ++marks);
                due.add(LeaseCheckpoint.newBuilder().setID(lease.id())
                        .setRemainingTTL(leftSeconds).build());
            }
            scheduleCheckpoint(lease, nowNs);
        }
        return due;
    }

    /// Whether the log contains a checkpoint of a lease, or may soon contain one. Then a renewal
    /// must reset it first, because another leader would start with the time of the checkpoint.
    boolean checkpointed(Lease lease) {
        return checkpointMark(lease) != 0;
    }

    /// All leases that are [#checkpointed(Lease)].
    Stream<Lease> checkpointed() {
        return lessor.all().filter(this::checkpointed);
    }

    /// A number that identifies the last checkpoint of a lease; 0 if there is none.
    long checkpointMark(Lease lease) {
        return hasTimer(lease) ? checkpointMarks.get(lease.slot()) : 0;
    }

    /// Records that the log grants the full time again, unless a later checkpoint was proposed.
    ///
    /// @param mark the lease's [#checkpointMark] when the reset was requested
    void noteReset(Lease lease, long mark) {
        if (checkpointMarks.get(lease.slot()) == mark) {
            checkpointMarks.set(lease.slot(), 0);
        }
    }

    /// A time before which no lease expires.
    long firstExpiryNs() {
        return expiries.firstNs();
    }

    /// The number of pages that the timers take.
    long pageCount() {
        return serials.pageCount() + deadlinesNs.pageCount() + checkpointMarks.pageCount()
                + expiries.pageCount() + checkpoints.pageCount();
    }

    private boolean hasTimer(Lease lease) {
        return serials.get(lease.slot()) == lease.serial();
    }

    /// Takes the next lease that is due, and skips those that were revoked; null if there is none.
    private Lease take(DeadlineQueue queue, long nowNs) {
        for (int slot = queue.take(nowNs); slot != DeadlineQueue.NONE; slot = queue.take(nowNs)) {
            Optional<Lease> lease = lessor.inSlot(slot).filter(this::hasTimer);
            if (lease.isPresent()) {
                return lease.get();
            }
        }
        return null;
    }

    private void start(Lease lease, long nowNs, long extraNs) {
        expireAt(lease, add(nowNs, lease.remainingTtlSeconds() * NS_PER_SECOND + extraNs));
        checkpointMarks.set(lease.slot(), lease.checkpointSeconds() > 0 ? ++marks : 0);
        scheduleCheckpoint(lease, nowNs);
    }

    private synchronized void expireAt(Lease lease, long atNs) {
        serials.set(lease.slot(), lease.serial());
        deadlinesNs.set(lease.slot(), atNs);
        expiries.set(lease.slot(), atNs);
    }

    private void scheduleCheckpoint(Lease lease, long nowNs) {
        long tenthNs = lease.grantedTtlSeconds() * (NS_PER_SECOND / GAIN_SHARE);
        long gainNs = Math.max(MIN_GAIN_NS, tenthNs);
        long intervalNs = Math.max(NS_PER_SECOND, gainNs - extensionNs - GAIN_MARGIN_NS);
        long atNs = add(nowNs, intervalNs);
        checkpoints.set(lease.slot(),
                atNs < deadlinesNs.get(lease.slot()) ? atNs : DeadlineQueue.NEVER);
    }

    private static long add(long nowNs, long byNs) {
        long sum = nowNs + byNs;
        return sum < 0 ? DeadlineQueue.NEVER - 1 : sum;
    }
}
