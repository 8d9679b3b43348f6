package kv.simulation.cluster;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseGrantResponse;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeResponse;
import kv.member.Member;
import kv.member.consensus.RaftView;
import kv.simulation.checker.LeaseChecker;
import kv.simulation.checker.LeaseTimeChecker;

/// A client that holds one lease after the other, and renews each directly at the leader, so that
/// the time of arrival is known. It ends a lease by letting it expire or by revoking it at any
/// member, tries to renew it afterwards, and then requests the same id again.
final class LeaseKeeper {

    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final int MAX_STEPS = 16;
    /// The TTLs to choose from. The last is long enough for a lease checkpoint, which the next
    /// renewal has to reset.
    private static final int[] TTLS_SECONDS = {2, 2, 2, 3, 12};
    private static final int STEPS_TO_CHECKPOINT = 20;
    private static final int STEPS_AFTER_REVOCATION = 3;

    private final Cluster cluster;
    private final SplittableRandom random;
    private final Caller caller;
    private final LeaseChecker checker;
    private long nextId;
    private boolean stopped;
    /// The current lease; null while the client has none.
    private HeldLease heldLease;

    /// @param firstId the start of a range of lease ids that no other client uses
    LeaseKeeper(Cluster cluster, long firstId) {
        this.cluster = cluster;
        this.random = cluster.world().random().split();
        this.caller = new Caller(cluster);
        this.checker = cluster.checkers().leases();
        this.nextId = firstId;
        step();
    }

    /// Makes the client send no more requests.
    void stop() {
        stopped = true;
    }

    private void step() {
        if (stopped) {
            return;
        }
        if (heldLease == null) {
            grant(nextId++);
        } else {
            heldLease.step();
        }
        cluster.world().timeline().after(STEP_NS, this::step);
    }

    private void grant(long id) {
        Machine machine = cluster.anyUp(random);
        if (machine == null) {
            return;
        }
        long askedNs = cluster.world().timeline().nowNs();
        var request = LeaseGrantRequest.newBuilder()
                .setID(id).setTTL(TTLS_SECONDS[random.nextInt(TTLS_SECONDS.length)]).build();
        var life = checker.time().onGrant(id, askedNs, request.getTTL());
        caller.call(machine, (services, call, reply) ->
                LeaseClient.leases(services).leaseGrant(call, request, reply),
                Caller.Outcome.of((LeaseGrantResponse answer) -> {
                    checker.promises(id, askedNs, answer.getTTL());
                    heldLease = heldLease == null
                            ? new HeldLease(id, life, answer.getTTL()) : heldLease;
                }, () -> { }));
    }

    /// The current term if the machine leads and has applied an entry of that term; otherwise 0.
    private static long leaderTerm(Machine machine) {
        if (!machine.up()) {
            return 0;
        }
        Member member = machine.running().member();
        RaftView view = member.loops().raft().view();
        return view.leads() && member.state().store().view().term() == view.term()
                ? view.term() : 0;
    }

    private final class HeldLease {

        private final long id;
        private final LeaseTimeChecker.TrackedLease tracked;
        /// An upper bound for the log index of the lease's grant.
        private final long maxGrantIndex = cluster.checkers().committedLog().lastIndex();
        private final boolean revokes = random.nextBoolean();
        private int pauseStepsLeft;
        private int renewalsLeft = random.nextInt(MAX_STEPS);
        private int lateRenewalsLeft = STEPS_AFTER_REVOCATION;
        /// The number of renewals and revocations that may still take effect.
        private int openRequestCount;

        HeldLease(long id, LeaseTimeChecker.TrackedLease tracked, long seconds) {
            this.id = id;
            this.tracked = tracked;
            this.pauseStepsLeft = TimeUnit.SECONDS.toNanos(seconds) > STEPS_TO_CHECKPOINT * STEP_NS
                    ? STEPS_TO_CHECKPOINT : 0;
        }

        void step() {
            if (tracked.isRevoked()) {
                stepAfterRevocation();
            } else if (pauseStepsLeft > 0) {
                pauseStepsLeft--;
            } else if (renewalsLeft-- > 0) {
                renew();
            } else if (revokes && renewalsLeft == -1) {
                revoke();
            } else if (openRequestCount == 0) {
                cluster.up().forEach(this::checkExpiry);
            } else if (renewalsLeft < -MAX_STEPS) {
                heldLease = null;
            }
        }

        private void stepAfterRevocation() {
            if (lateRenewalsLeft-- > 0) {
                renew();
                return;
            }
            heldLease = null;
            if (openRequestCount == 0) {
                checker.forgets(id);
                grant(id);
            }
        }

        private void checkExpiry(Machine machine) {
            if (leaderTerm(machine) != 0
                    && machine.running().member().state().store().view().appliedIndex()
                            >= maxGrantIndex) {
                tracked.requirePromptExpiry(leaderTerm(machine),
                        machine.running().leases().stalledNs());
            }
        }

        private void renew() {
            for (Machine machine : cluster.up()) {
                if (leaderTerm(machine) != 0) {
                    renewAt(machine, leaderTerm(machine));
                }
            }
        }

        /// Sends a renewal to a leader. A member that has lost its leadership forwards the renewal,
        /// which may then arrive at any time and so counts as open.
        private void renewAt(Machine leader, long term) {
            Runnable renewed = tracked.onRenewalArrival(term);
            openRequestCount++;
            LeaseClient.renew(cluster, leader, id, answer -> {
                if (leaderTerm(leader) == term) {
                    openRequestCount--;
                    if (answer.getTTL() > 0) {
                        renewed.run();
                    }
                }
            });
        }

        private void revoke() {
            Machine machine = cluster.anyUp(random);
            if (machine == null) {
                return;
            }
            checker.givesUp(id);
            openRequestCount++;
            var request = LeaseRevokeRequest.newBuilder().setID(id).build();
            caller.call(machine, (services, call, reply) ->
                    LeaseClient.leases(services).leaseRevoke(call, request, reply),
                    Caller.Outcome.of((LeaseRevokeResponse answer) -> {
                        openRequestCount--;
                        renew();
                    }, () -> { }));
        }
    }
}
