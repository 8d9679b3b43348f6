package kv.member.service.lease.expiry;

import static org.junit.jupiter.api.Assertions.assertNull;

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
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.store.lease.Lease;
import kv.store.lease.Lessor;

/// A lease loop with a clock that the test sets, and a log that commits when the test says so.
final class LeaseWorld implements Clock {

    static final long EXTENSION_S = 1;
    /// A user whose revocations are denied.
    static final String NO_RIGHTS = "guest";
    private static final long MIN_TTL_S = 2;

    final Lessor lessor;
    final LeaseLoop loop;
    final Gate gate = new Gate();
    final ArrayDeque<Proposed> log = new ArrayDeque<>();
    final Map<Long, Renewed> answers = new HashMap<>();
    long leads = 1;
    /// Whether the member leads even while [#leads] is 0, because its first entry is not applied.
    boolean elected;
    Executor batchEnd = Runnable::run;
    private long commitIndex;
    private long appliedIndex;
    MemberPrograms programs = MemberPrograms.KVD_ALONE;
    private long nowNs = -TimeUnit.DAYS.toNanos(1);

    /// A proposed command.
    record Proposed(long term, long index, InternalRaftRequest command, Executor loop,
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
        loop = new LeaseLoop(lessor, gate,
                LeaseLoop.Timing.from(this, TimeUnit.SECONDS.toNanos(EXTENSION_S)),
                gate.grantedSeconds::add, Wakeup.NONE);
        lessor.listen(loop);
        turn();
    }

    final class Gate implements LeaderGate {

        /// Whether each proposal is refused at once.
        boolean overloaded;
        final List<Long> grantedSeconds = new ArrayList<>();

        @Override
        public long propose(long term, Executor executor, InternalRaftRequest.Builder command,
                PendingProposal.Waiter waiter) {
            if (overloaded) {
                throw new KvException(ErrorCode.TOO_MANY_REQUESTS);
            }
            long index = appliedIndex + log.size() + 1;
            command.getHeaderBuilder().setID(nowNs + index);
            InternalRaftRequest built = command.build();
            log.add(new Proposed(term, index, built, executor, waiter));
            return built.getHeader().getID();
        }

        @Override
        public long leadingTerm() {
            return leads;
        }

        @Override
        public boolean leads() {
            return leads != 0 || elected;
        }

        @Override
        public void afterBatch(Runnable task) {
            batchEnd.execute(task);
        }

        @Override
        public long commitIndex() {
            return commitIndex;
        }

        @Override
        public long appliedIndex() {
            return appliedIndex;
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

    /// Proposes the command of a client at any member.
    void request(InternalRaftRequest.Builder command) {
        gate.propose(leads, Runnable::run, command, PendingProposal.Waiter.NONE);
    }

    void requestRevocation(long id, String user) {
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder();
        command.getHeaderBuilder().setUsername(user);
        command.getLeaseRevokeBuilder().setID(id);
        request(command);
    }

    /// Appends all proposed commands to the log.
    void append() {
        loop.appended(log.stream().map(proposed -> new Entry(proposed.term(), proposed.index(),
                EntryKind.NORMAL, CommandPayload.of(proposed.command()))).toList());
        turn();
    }

    /// Commits all proposed commands, and applies none.
    void commitOnly() {
        long last = appliedIndex + log.size();
        append();
        commitIndex = last;
        turn();
    }

    /// Commits and applies all proposed commands.
    void commit() {
        commitOnly();
        apply(commitIndex - appliedIndex);
    }

    /// Applies committed commands.
    void apply(long count) {
        for (long left = count; left > 0; left--) {
            Proposed proposed = log.poll();
            apply(proposed.command());
            appliedIndex = proposed.index();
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
        if (command.hasLeaseGrant()) {
            lessor.grant(command.getLeaseGrant().getID(), command.getLeaseGrant().getTTL());
        }
        if (command.hasLeaseRevoke() && !command.getHeader().getUsername().equals(NO_RIGHTS)) {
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
        enqueueRenewal(id);
        turn();
        return answers.get(id);
    }

    /// Requests a renewal, and runs no turn.
    void enqueueRenewal(long id) {
        answers.remove(id);
        loop.renew(new Renewal(id, Runnable::run, new Renewal.Outcome() {
            @Override
            public void renewed(long ttlSeconds) {
                answer(id, new Renewed(ttlSeconds, null));
            }

            @Override
            public void refused(KvException reason) {
                answer(id, new Renewed(-1, reason));
            }
        }));
    }

    private void answer(long id, Renewed result) {
        assertNull(answers.put(id, result), "a renewal gets one result");
    }

    /// The seconds until the loop's next turn, if nothing wakes it.
    double secondsUntilNextTurn() {
        return (loop.nextDeadlineNs() - nowNs) / (double) TimeUnit.SECONDS.toNanos(1);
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
