package kv.member.service.lease.expiry;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseCheckpoint;
import kv.member.cluster.MemberPrograms;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import kv.store.lease.Lease;
import kv.store.lease.Lessor;

/// A lease loop with a clock that the test sets, and a log that commits when the test says so.
final class LeaseWorld implements Clock {

    static final long EXTENSION_S = 1;
    private static final long MIN_TTL_S = 2;

    final Lessor lessor;
    final LeaseLoop loop;
    final List<Long> grantedSeconds = new ArrayList<>();
    final ArrayDeque<Proposed> log = new ArrayDeque<>();
    final Map<Long, Renewed> answers = new HashMap<>();
    long leads = 1;
    MemberPrograms programs = MemberPrograms.KVD_ALONE;
    private long nowNs = -TimeUnit.DAYS.toNanos(1);

    /// A proposed command.
    record Proposed(long term, InternalRaftRequest command, Executor loop,
            PendingProposal.Waiter waiter) {
    }

    /// The result of a lease's latest renewal.
    record Renewed(long ttlSeconds, KvException refusal) {
    }

    LeaseWorld() {
        this(new Lessor(MIN_TTL_S));
    }

    /// Restarts a member with the leases of an earlier run.
    LeaseWorld(Lessor lessor) {
        this.lessor = lessor;
        loop = new LeaseLoop(lessor, () -> leads, new Gate(),
                LeaseLoop.Timing.from(this, TimeUnit.SECONDS.toNanos(EXTENSION_S)),
                grantedSeconds::add, Wakeup.NONE);
        lessor.listen(loop);
        turn();
    }

    private final class Gate implements LeaderGate {

        @Override
        public void propose(long term, Executor executor, InternalRaftRequest.Builder command,
                PendingProposal.Waiter waiter) {
            log.add(new Proposed(term, command.build(), executor, waiter));
        }

        @Override
        public MemberPrograms programs() {
            return programs;
        }
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long unixMs() {
        return 0;
    }

    /// Advances the clock and runs the loop until it is idle.
    void after(double seconds) {
        nowNs += Math.round(seconds * TimeUnit.SECONDS.toNanos(1));
        turn();
    }

    /// Runs a turn whose start time is before `meanwhile`, which runs first.
    void lateTurn(double seconds, Runnable meanwhile) {
        long begunNs = nowNs;
        nowNs += Math.round(seconds * TimeUnit.SECONDS.toNanos(1));
        meanwhile.run();
        loop.doWork(begunNs);
    }

    void turn() {
        while (loop.doWork(nowNs) > 0) {
            // the loop is not idle yet
        }
    }

    /// Applies all proposed commands.
    void commit() {
        for (int left = log.size(); left > 0; left--) {
            Proposed proposed = log.poll();
            apply(proposed.command());
            proposed.loop().execute(() -> proposed.waiter().applied(proposed.command()));
        }
        turn();
    }

    /// Refuses all proposed commands.
    void refuse(ErrorCode reason) {
        for (int left = log.size(); left > 0; left--) {
            Proposed proposed = log.poll();
            proposed.loop().execute(() -> proposed.waiter().refused(new KvException(reason)));
        }
        turn();
    }

    private void apply(InternalRaftRequest command) {
        if (command.hasLeaseRevoke()) {
            lessor.find(command.getLeaseRevoke().getID()).ifPresent(lessor::remove);
        }
        for (LeaseCheckpoint checkpoint : command.getLeaseCheckpoint().getCheckpointsList()) {
            lessor.find(checkpoint.getID()).ifPresent(
                    lease -> lessor.checkpoint(lease, checkpoint.getRemainingTTL()));
        }
    }

    Lease grant(long id, long ttlSeconds) {
        Lease lease = lessor.grant(id, ttlSeconds);
        turn();
        return lease;
    }

    /// Requests a renewal.
    ///
    /// @return the result; null if it is still pending, then [#answers] will contain it
    Renewed renew(long id) {
        answers.remove(id);
        loop.renew(new Renewal(id, Runnable::run, new Renewal.Outcome() {
            @Override
            public void renewed(long ttlSeconds) {
                answers.put(id, new Renewed(ttlSeconds, null));
            }

            @Override
            public void refused(KvException reason) {
                answers.put(id, new Renewed(-1, reason));
            }
        }));
        turn();
        return answers.get(id);
    }

    long remainingNs(long id) {
        return lessor.find(id).map(loop::remainingNs).orElse(Long.MAX_VALUE);
    }

    double remaining(long id) {
        return remainingNs(id) / (double) TimeUnit.SECONDS.toNanos(1);
    }

    /// Ids of the leases whose revocation is proposed.
    List<Long> revoking() {
        return log.stream().filter(p -> p.command().hasLeaseRevoke())
                .map(p -> p.command().getLeaseRevoke().getID()).toList();
    }

    /// The proposed checkpoints.
    List<LeaseCheckpoint> checkpoints() {
        return log.stream()
                .flatMap(p -> p.command().getLeaseCheckpoint().getCheckpointsList().stream())
                .toList();
    }
}
