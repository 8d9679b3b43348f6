package kv.member.service.lease.expiry;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.LeaseCheckpoint;
import kv.api.pb.etcdserverpb.LeaseCheckpointRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.member.cluster.MemberPrograms;
import kv.member.consensus.command.PendingProposal;
import kv.store.lease.Lease;

/// Proposes the revocation of expired leases, and checkpoints of the remaining time of others.
/// Confined to kvd-lease.
///
/// Limits the number of revocations in flight, so that a million leases which expire together do
/// not block other commands. A refused revocation is proposed again while this member leads.
final class LeaseProposals {

    static final int MAX_REVOKING = 128;
    static final int MAX_CHECKPOINTS = 1_000;
    private static final int MAX_CHECKPOINTING = 4;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /// Minimum time between two log entries with checkpoints, so that one entry contains many of
    /// them.
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final LeaderGate gate;
    private final LeaseTimers timers;
    private final LeaseLogTracker log;
    private final Executor loop;
    private final List<Request> resets = new ArrayList<>();
    private int revoking;
    private int checkpointing;
    private long nextCheckpointsNs;
    private boolean allReset;
    private boolean written;
    private long nowNs;
    private volatile long expiredTotal;

    private record Request(Lease lease, long mark, LeaseLogTracker.Waiter waiter) {
    }

    /// @param loop the executor that runs the callbacks of proposals
    LeaseProposals(LeaderGate gate, LeaseTimers timers, LeaseLogTracker log, Executor loop) {
        this.gate = gate;
        this.timers = timers;
        this.log = log;
        this.loop = loop;
    }

    /// Number of leases that were revoked because they had expired.
    long expiredTotal() {
        return expiredTotal;
    }

    /// Resets the checkpoint of a lease. All resets of one turn are proposed in the same log entry.
    void resetCheckpoint(Lease lease, LeaseLogTracker.Waiter waiter) {
        resets.add(new Request(lease, timers.checkpointMark(lease), waiter));
    }

    /// Refuses all resets that are not proposed yet.
    void stop(KvException reason) {
        List<Request> refused = List.copyOf(resets);
        resets.clear();
        refused.forEach(request -> request.waiter().refused(reason));
        allReset = false;
        written = false;
    }

    /// Proposes everything that is due.
    ///
    /// @return the number of proposals
    int makeDue(long term, long now) {
        nowNs = now;
        return revokeExpired(term) + checkpoint(term) + proposeResets(term);
    }

    /// The time at which the next revocation may be due.
    long nextDueNs() {
        return revoking < MAX_REVOKING ? timers.firstExpiryNs() : DeadlineQueue.NEVER;
    }

    private int revokeExpired(long term) {
        int proposed = 0;
        while (revoking < MAX_REVOKING) {
            Lease expired = timers.takeExpired(nowNs);
            if (expired == null) {
                break;
            }
            revoking++;
            proposed++;
            // Behind a client's revocation, this one could hit a new lease with the same id.
            log.afterApply(log.pendingRevocationIndex(expired.id()), new Revocation(term, expired));
        }
        return proposed;
    }

    /// Proposes checkpoints, but only while all members run kvd. By default, an etcd leader does
    /// not reset the checkpoint of a renewed lease, so after each renewal the lease would have only
    /// the time of the checkpoint. When an etcd member joins, its copy of the log or of the state
    /// may contain checkpoints, so all of them are reset.
    ///
    /// A member that stops may come back as etcd, and then gets the checkpoints that this leader
    /// has written before it noticed the stop. So they are reset as well.
    private int checkpoint(long term) {
        if (nowNs < nextCheckpointsNs) {
            return 0;
        }
        MemberPrograms programs = gate.programs();
        boolean mayReachEtcd =
                programs == MemberPrograms.MIXED || programs == MemberPrograms.UNKNOWN && written;
        if (mayReachEtcd && !allReset) {
            allReset = true;
            timers.checkpointed().forEach(
                    lease -> resetCheckpoint(lease, new ResetWithoutRenewal()));
        }
        if (programs != MemberPrograms.KVD_ALONE) {
            nextCheckpointsNs = nowNs + ROUND_NS;
            return 0;
        }
        allReset = false;
        int proposed = 0;
        while (nowNs >= nextCheckpointsNs && checkpointing < MAX_CHECKPOINTING) {
            List<LeaseCheckpoint> due = timers.takeCheckpoints(
                    nowNs, MAX_CHECKPOINTS, id -> log.pendingRevocationIndex(id) != 0);
            if (due.size() < MAX_CHECKPOINTS) {
                nextCheckpointsNs = nowNs + ROUND_NS;
            }
            if (due.isEmpty()) {
                break;
            }
            written = true;
            checkpointing++;
            proposed++;
            propose(term, request(due), new Checkpoints());
        }
        return proposed;
    }

    private int proposeResets(long term) {
        int proposed = 0;
        for (int from = 0; from < resets.size(); from += MAX_CHECKPOINTS) {
            int to = Math.min(from + MAX_CHECKPOINTS, resets.size());
            List<Request> batch = List.copyOf(resets.subList(from, to));
            List<LeaseCheckpoint> reset = new ArrayList<>(batch.size());
            for (Request request : batch) {
                reset.add(LeaseCheckpoint.newBuilder()
                        .setID(request.lease().id()).build());
            }
            proposed++;
            log.proposeAndAwaitCommit(term, loop, request(reset), new Resets(timers, batch));
        }
        resets.clear();
        return proposed;
    }

    private static InternalRaftRequest.Builder request(List<LeaseCheckpoint> checkpoints) {
        return InternalRaftRequest.newBuilder().setLeaseCheckpoint(
                LeaseCheckpointRequest.newBuilder().addAllCheckpoints(checkpoints));
    }

    private void propose(
            long term, InternalRaftRequest.Builder command, PendingProposal.Waiter waiter) {
        try {
            gate.propose(term, loop, command, waiter);
        } catch (KvException refusal) {
            loop.execute(() -> waiter.refused(refusal));
        }
    }

    private final class Revocation implements LeaseLogTracker.Waiter, PendingProposal.Waiter {

        private final long term;
        private final Lease lease;

        Revocation(long term, Lease lease) {
            this.term = term;
            this.lease = lease;
        }

        @Override
        public void onIndexReached() {
            if (timers.exists(lease)) {
                propose(term, InternalRaftRequest.newBuilder().setLeaseRevoke(
                        LeaseRevokeRequest.newBuilder().setID(lease.id())), this);
            } else {
                revoking--;
            }
        }

        @Override
        public void applied(Object result) {
            revoking--;
            expiredTotal = expiredTotal + 1;
        }

        @Override
        public void refused(KvException refusal) {
            revoking--;
            timers.tryAgain(lease, nowNs, RETRY_NS);
        }
    }

    /// Receives the outcome of proposed checkpoints. A lost checkpoint is not repeated, because the
    /// next one replaces it.
    private final class Checkpoints implements PendingProposal.Waiter {

        @Override
        public void applied(Object result) {
            checkpointing--;
        }

        @Override
        public void refused(KvException refusal) {
            checkpointing--;
        }
    }

    /// Resets a checkpoint without a renewal, because an etcd member has joined.
    private final class ResetWithoutRenewal implements LeaseLogTracker.Waiter {

        @Override
        public void onIndexReached() {
            // no renewal waits for this reset
        }

        @Override
        public void refused(KvException reason) {
            allReset = false;
        }
    }

    /// The resets of one entry. They count from its commit, because each later leader applies the
    /// entry before it starts the timers.
    private record Resets(LeaseTimers timers, List<Request> batch)
            implements LeaseLogTracker.Waiter {

        @Override
        public void onIndexReached() {
            for (Request request : batch) {
                timers.noteReset(request.lease(), request.mark());
                request.waiter().onIndexReached();
            }
        }

        @Override
        public void refused(KvException refusal) {
            batch.forEach(request -> request.waiter().refused(refusal));
        }
    }
}
