package kv.member.service.lease.expiry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.consensus.command.CommandPayload;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.Mailbox;
import kv.member.loop.Outbox;
import kv.member.loop.Wakeup;
import kv.raft.model.Entry;
import kv.raft.model.Payload;
import kv.store.lease.Lease;
import kv.store.lease.LeaseListener;
import kv.store.lease.Lessor;

/// Counts the remaining time of all leases while this member leads, on `kvd-lease`: renews leases,
/// and proposes the revocation of expired ones. Does nothing on other members.
///
/// It starts when an entry of the leader's own term is applied, and gives each lease at least the
/// time that the previous leader has promised. Its proposals are valid only in that term. See
/// "Writes that a member makes by itself" and "Reads and leases" in `docs/internals/consensus.md`.
///
/// The loop has a thread of its own, so the time runs and renewals are answered whatever apply is
/// doing. It learns of revocations when they enter the log ([#appended]).
public final class LeaseLoop implements Loop, LeaseListener {

    /// etcd's error for a lease request that another member sends to a follower. It must not reach
    /// clients, because they would conclude that the lease is lost.
    public static final String NOT_PRIMARY = "not a primary lessor";

    /// Nothing wakes the loop of a leader that steps down and hears of no successor.
    private static final long TERM_CHECK_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LOG_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final LeaderGate gate;
    private final LongConsumer grantedSeconds;
    private final Mailbox<Runnable> tasks;
    private final Outbox outbox = new Outbox();
    private final LeaseTimers timers;
    private final LeaseLogTracker log;
    private final LeaseProposals proposals;
    /// Renewals that arrived after their lease had expired, by its id. They are answered when the
    /// lease is revoked.
    private final Map<Long, List<Renewal>> late = new LinkedHashMap<>();
    private final Timing timing;
    private long term;
    /// The start of the last turn. Leases whose deadline is not later have expired.
    private long turnNs;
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

    /// @param grantedSeconds receives the granted time of each new lease, on kvd-apply
    public LeaseLoop(Lessor lessor, LeaderGate gate, Timing timing, LongConsumer grantedSeconds,
            Wakeup wakeup) {
        this.gate = gate;
        this.timing = timing;
        this.grantedSeconds = grantedSeconds;
        this.tasks = new Mailbox<>(wakeup);
        this.timers = new LeaseTimers(lessor, timing.extensionNs());
        this.log = new LeaseLogTracker(gate);
        this.proposals = new LeaseProposals(gate, timers, log, tasks::put);
    }

    /// Keeps a lease from expiring while its renewal waits for the confirmation of the leadership.
    /// Wakes no thread, because the loop takes its tasks before it lets leases expire. Any thread.
    public void arrived(long leaseId) {
        tasks.leave(() -> {
            followLeadership();
            if (term != 0) {
                timers.find(leaseId).ifPresent(this::extend);
            }
        });
    }

    /// Renews a lease, after the leadership has been confirmed. Any thread.
    public void renew(Renewal renewal) {
        tasks.put(new Pending(renewal)::onIndexReached);
    }

    /// Notes the entries that this member appends to its log, before they can be committed. Decodes
    /// none, because a leader has them decoded. Called on kvd-raft.
    public void appended(List<Entry> entries) {
        for (Entry entry : entries) {
            InternalRaftRequest command = entry.payload() instanceof CommandPayload payload
                    ? payload.decoded() : InternalRaftRequest.getDefaultInstance();
            boolean beginsTerm = entry.payload() == Payload.EMPTY;
            if (beginsTerm || command.hasLeaseRevoke() || command.hasLeaseCheckpoint()) {
                tasks.put(() -> log.onAppend(entry.term(), entry.index(), command));
            }
        }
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

    /// The time begins with the response, for which a large entry in the same batch is a delay.
    @Override
    public void granted(Lease lease) {
        grantedSeconds.accept(lease.grantedTtlSeconds());
        if (gate.leads()) {
            gate.afterBatch(() -> tasks.put(() -> {
                if (term != 0) {
                    timers.granted(lease, timing.nowNs());
                }
            }));
        }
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

    /// Takes all tasks first, so that each renewal that arrived before `nowNs` is in time.
    @Override
    public int doWork(long nowNs) {
        int work = tasks.drain(Integer.MAX_VALUE, Runnable::run);
        long commitIndex = gate.commitIndex();
        long appliedIndex = gate.appliedIndex();
        followLeadership();
        log.advance(commitIndex, appliedIndex);
        turnNs = nowNs - timing.originNs();
        if (term != 0) {
            work += proposals.makeDue(term, turnNs);
        }
        outbox.flush();
        return work;
    }

    @Override
    public long nextDeadlineNs() {
        boolean polls = log.hasIndexWaiters() || term == 0 && gate.leads();
        long dueNs = term == 0 ? DeadlineQueue.NEVER : proposals.nextDueNs();
        return timing.originNs() + Math.min(turnNs + (polls ? LOG_CHECK_NS : TERM_CHECK_NS), dueNs);
    }

    /// Called when the member stops. Refuses all pending renewals. The loops that complete
    /// proposals are closed before.
    @Override
    public void onClose() {
        tasks.drain(Integer.MAX_VALUE, Runnable::run);
        stop(new KvException(ErrorCode.STOPPED));
        outbox.flush();
    }

    private void followLeadership() {
        long leads = gate.leadingTerm();
        if (leads == term) {
            return;
        }
        if (term != 0) {
            stop(notPrimary());
        }
        term = leads;
        if (leads != 0) {
            timers.begin(timing.nowNs());
        }
    }

    private void stop(KvException reason) {
        timers.stop();
        late.values().forEach(waiting -> waiting.forEach(renewal -> refuse(renewal, reason)));
        late.clear();
        log.refuseAll(reason);
        proposals.stop(reason);
    }

    /// Gives a lease its full time, unless it has expired. Reads the clock, because the request may
    /// have arrived after the start of the turn.
    private boolean extend(Lease lease) {
        long nowNs = timing.nowNs();
        timers.granted(lease, nowNs); // the notice of the grant may be on its way
        boolean lives = timers.deadlineNs(lease) > turnNs;
        if (lives) {
            timers.renew(lease, nowNs);
        }
        return lives;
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

    /// A confirmed renewal, which is judged again after each wait for the log.
    private final class Pending implements LeaseLogTracker.Waiter {

        private final Renewal renewal;
        /// Whether all that was committed at its arrival is applied.
        private boolean current;
        /// Whether it has reset the checkpoint. Later ones include this renewal.
        private boolean reset;
        /// The serial of the lease whose revocation it has waited for. If that lease is still
        /// there, the revocation was denied, and more of those must not hold the renewal up.
        private long spared;

        Pending(Renewal renewal) {
            this.renewal = renewal;
        }

        @Override
        public void onIndexReached() {
            followLeadership();
            long commitIndex = gate.commitIndex();
            if (term != 0) {
                timers.find(renewal.leaseId())
                        .ifPresentOrElse(this::renew, () -> unknown(commitIndex));
            } else if (gate.leads() && gate.appliedIndex() < commitIndex) {
                log.afterApply(commitIndex, this);
            } else {
                refused(notPrimary());
            }
        }

        private void unknown(long commitIndex) {
            if (current) {
                answer(renewal, 0);
            } else {
                current = true;
                log.afterApply(commitIndex, this);
            }
        }

        private void renew(Lease lease) {
            long revocation = log.pendingRevocationIndex(lease.id());
            if (revocation != 0 && spared != lease.serial()) {
                spared = lease.serial();
                current = true;
                log.afterApply(Math.max(revocation, gate.commitIndex()), this);
            } else if (!extend(lease)) {
                late.computeIfAbsent(lease.id(), id -> new ArrayList<>(1)).add(renewal);
            } else if (!reset && timers.checkpointed(lease)) {
                reset = true;
                spared = 0;
                proposals.resetCheckpoint(lease, this);
            } else {
                renewedTotal = renewedTotal + 1;
                answer(renewal, lease.grantedTtlSeconds());
            }
        }

        @Override
        public void refused(KvException reason) {
            refuse(renewal, reason);
        }
    }
}
