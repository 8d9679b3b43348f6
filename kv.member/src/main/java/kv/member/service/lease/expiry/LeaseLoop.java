package kv.member.service.lease.expiry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Mailbox;
import kv.member.loop.Outbox;
import kv.member.loop.Wakeup;
import kv.store.lease.Lease;
import kv.store.lease.LeaseListener;
import kv.store.lease.Lessor;

/// Counts the remaining time of all leases while this member leads, on `kvd-lease`: renews leases,
/// and proposes the revocation of expired ones. Does nothing on other members.
///
/// It starts when an entry of the leader's own term is applied, because then all revocations of
/// earlier leaders are applied too. Each lease starts with at least the time that the previous
/// leader has promised. Proposals are valid only in this term, so a leader that was replaced
/// without noticing cannot revoke a lease.
///
/// The loop shares its thread with kvd-apply. While a large entry holds the thread, no lease can be
/// renewed, so that time is not counted.
public final class LeaseLoop implements Loop, LeaseListener {

    /// etcd's error for a lease request that another member sends to a follower. It must not reach
    /// clients, because they would conclude that the lease is lost.
    public static final String NOT_PRIMARY = "not a primary lessor";

    private static final int MAX_TASKS = 4096;
    /// Each applied entry and each request is a turn too. So this only matters to a leader that
    /// steps down and hears of no successor.
    private static final long TERM_CHECK_NS = TimeUnit.SECONDS.toNanos(1);
    /// The shortest delay of a turn that is not counted.
    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Lessor lessor;
    private final LongSupplier leadingTerm;
    private final LongConsumer grantedSeconds;
    private final Mailbox<Runnable> tasks;
    private final Outbox outbox = new Outbox();
    private final LeaseTimers timers;
    private final LeaseProposals proposals;
    /// Renewals that arrived after their lease had expired, by its id. They are answered when the
    /// lease is revoked.
    private final Map<Long, List<Renewal>> late = new LinkedHashMap<>();
    private long term;
    private long nowNs;
    private volatile Timing timing;
    private volatile long renewedTotal;

    /// The time scale of the loop.
    ///
    /// @param clock the member's clock
    /// @param originNs the clock's value at which the loop's time scale begins
    /// @param extensionNs additional time for each lease after a change of the leader
    public record Timing(Clock clock, long originNs, long extensionNs) {

        /// Creates a time scale that starts now.
        public static Timing from(Clock clock, long extensionNs) {
            return new Timing(clock, clock.nowNs(), extensionNs);
        }

        long nowNs() {
            return clock.nowNs() - originNs;
        }
    }

    /// @param leadingTerm returns the term in which this member leads and has applied an entry; 0
    ///     if there is none. Any thread may call it
    /// @param grantedSeconds receives the granted time of each new lease, on kvd-apply
    public LeaseLoop(Lessor lessor, LongSupplier leadingTerm, LeaderGate gate, Timing timing,
            LongConsumer grantedSeconds, Wakeup wakeup) {
        this.lessor = lessor;
        this.leadingTerm = leadingTerm;
        this.timing = timing;
        this.grantedSeconds = grantedSeconds;
        this.tasks = new Mailbox<>(wakeup);
        this.timers = new LeaseTimers(lessor, timing.extensionNs());
        this.proposals = new LeaseProposals(gate, timers, tasks::put);
    }

    /// Renews a lease. The result includes everything that was applied before the call. Any thread.
    public void renew(Renewal renewal) {
        tasks.put(() -> take(renewal));
    }

    /// Runs `task` on `loop` when [#remainingNs] includes everything that was applied before the
    /// call. Any thread.
    public void whenCurrent(Executor loop, Runnable task) {
        tasks.put(() -> outbox.add(loop, task));
    }

    /// The remaining time of a lease. Negative if it has expired and is about to be revoked;
    /// [Long#MAX_VALUE] if this member does not count its time. Any thread.
    public long remainingNs(Lease lease) {
        long deadlineNs = timers.deadlineNs(lease);
        return deadlineNs == DeadlineQueue.NEVER ? Long.MAX_VALUE : deadlineNs - timing.nowNs();
    }

    /// Number of renewals since the start of the member. Any thread.
    public long renewedTotal() {
        return renewedTotal;
    }

    /// Number of leases that were revoked because they had expired, since the start. Any thread.
    public long expiredTotal() {
        return proposals.expiredTotal();
    }

    @Override
    public void granted(Lease lease) {
        grantedSeconds.accept(lease.grantedTtlSeconds());
        tasks.put(() -> {
            if (term != 0) {
                readClock();
                timers.granted(lease, nowNs);
            }
        });
    }

    @Override
    public void revoked(Lease lease) {
        tasks.put(() -> {
            timers.ended(lease);
            List<Renewal> waiting = late.remove(lease.id());
            if (waiting != null) {
                waiting.forEach(renewal -> answer(renewal, 0));
            }
        });
    }

    @Override
    public int doWork(long turnNs) {
        nowNs = turnNs - timing.originNs();
        if (timers.firstExpiryNs() != DeadlineQueue.NEVER) {
            skipStall();
        }
        int work = followLeadership();
        work += tasks.drain(MAX_TASKS, Runnable::run);
        if (term != 0) {
            work += proposals.makeDue(term, nowNs);
        }
        outbox.flush();
        return work;
    }

    @Override
    public long nextDeadlineNs() {
        long dueNs = term == 0 ? DeadlineQueue.NEVER : proposals.nextDueNs();
        return timing.originNs() + Math.min(nowNs + TERM_CHECK_NS, dueNs);
    }

    /// Called when the member stops. Refuses all pending renewals. The loops that complete
    /// proposals are closed before.
    @Override
    public void onClose() {
        stop(new KvException(ErrorCode.STOPPED));
        tasks.drain(Integer.MAX_VALUE, Runnable::run);
        stop(new KvException(ErrorCode.STOPPED));
        outbox.flush();
    }

    /// Takes the time since the start of this round out of the time scale, if it is long.
    private void skipStall() {
        long lateNs = timing.nowNs() - nowNs;
        if (lateNs >= STALL_NS) {
            timing = new Timing(timing.clock(), timing.originNs() + lateNs, timing.extensionNs());
        }
    }

    private int followLeadership() {
        long leads = leadingTerm.getAsLong();
        if (leads == term) {
            return 0;
        }
        stop(notPrimary());
        term = leads;
        if (leads != 0) {
            readClock();
            timers.begin(nowNs);
        }
        return 1;
    }

    private void stop(KvException reason) {
        timers.stop();
        late.values().forEach(waiting -> waiting.forEach(renewal -> refuse(renewal, reason)));
        late.clear();
        proposals.stop(reason);
        term = 0;
    }

    /// Reads the clock again, instead of using the time at which the turn started. A request may
    /// have arrived later than that, while the turn was waiting for the disk. With the earlier
    /// time, its lease would expire too early.
    private void readClock() {
        nowNs = timing.nowNs();
    }

    private void take(Renewal renewal) {
        readClock();
        followLeadership();
        if (term == 0) {
            refuse(renewal, notPrimary());
        } else {
            lessor.find(renewal.leaseId())
                    .ifPresentOrElse(lease -> renew(lease, renewal), () -> answer(renewal, 0));
        }
    }

    private void renew(Lease lease, Renewal renewal) {
        // The notice of the grant may still be in the mailbox.
        timers.granted(lease, nowNs);
        if (timers.deadlineNs(lease) <= nowNs) {
            late.computeIfAbsent(lease.id(), id -> new ArrayList<>(1)).add(renewal);
            return;
        }
        timers.renew(lease, nowNs);
        if (timers.checkpointed(lease)) {
            proposals.resetCheckpoint(lease, new RenewalAfterReset(renewal));
            return;
        }
        renewedTotal = renewedTotal + 1;
        answer(renewal, lease.grantedTtlSeconds());
    }

    private static KvException notPrimary() {
        return new KvException(StatusCode.UNKNOWN, NOT_PRIMARY);
    }

    private void answer(Renewal renewal, long ttlSeconds) {
        outbox.add(renewal.loop(), () -> renewal.outcome().renewed(ttlSeconds));
    }

    private void refuse(Renewal renewal, KvException reason) {
        outbox.add(renewal.loop(), () -> renewal.outcome().refused(reason));
    }

    /// A renewal that waits until the checkpoint of its lease is reset in the log.
    private final class RenewalAfterReset implements LeaseProposals.ResetWaiter {

        private final Renewal renewal;

        RenewalAfterReset(Renewal renewal) {
            this.renewal = renewal;
        }

        @Override
        public void done() {
            take(renewal);
        }

        @Override
        public void refused(KvException reason) {
            refuse(renewal, reason);
        }
    }
}
