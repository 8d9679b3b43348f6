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
    private static final int[] TTLS_S = {2, 2, 2, 3, 12};
    private static final int STEPS_TO_CHECKPOINT = 20;
    private static final int STEPS_AFTER_REVOCATION = 3;

    private final Cluster cluster;
    private final SplittableRandom random;
    private final Caller caller;
    private final LeaseChecker checker;
    private long nextId;
    private boolean stopped;
    /// The current lease; null while the client has none.
    private Held held;

    /// @param firstId the start of a range of lease ids that no other client uses
    LeaseKeeper(Cluster cluster, long firstId) {
        this.cluster = cluster;
        this.random = cluster.world().random().split();
        this.caller = new Caller(cluster);
        this.checker = cluster.checkers().leases();
        this.nextId = firstId;
        next();
    }

    /// Makes the client send no more requests.
    void stop() {
        stopped = true;
    }

    private void next() {
        if (stopped) {
            return;
        }
        if (held == null) {
            grant(nextId++);
        } else {
            held.step();
        }
        cluster.world().timeline().after(STEP_NS, this::next);
    }

    private void grant(long id) {
        Machine machine = cluster.anyUp(random);
        if (machine == null) {
            return;
        }
        long askedNs = cluster.world().timeline().nowNs();
        var request = LeaseGrantRequest.newBuilder()
                .setID(id).setTTL(TTLS_S[random.nextInt(TTLS_S.length)]).build();
        var life = checker.time().granted(id, askedNs, request.getTTL());
        caller.call(machine, (services, call, reply) ->
                LeaseClient.leases(services).leaseGrant(call, request, reply),
                Caller.Outcome.of((LeaseGrantResponse answer) -> {
                    checker.promises(id, askedNs, answer.getTTL());
                    held = held == null ? new Held(id, life, answer.getTTL()) : held;
                }, () -> { }));
    }

    /// The current term if the machine leads and has applied an entry of that term; otherwise 0.
    private static long term(Machine machine) {
        if (!machine.up()) {
            return 0;
        }
        Member member = machine.running().member();
        RaftView view = member.loops().raft().view();
        return view.leads() && member.state().store().view().term() == view.term()
                ? view.term() : 0;
    }

    private final class Held {

        private final long id;
        private final LeaseTimeChecker.Life life;
        /// An upper bound for the log index of the lease's grant.
        private final long index = cluster.checkers().committedLog().lastIndex();
        private final boolean revokes = random.nextBoolean();
        private int pause;
        private int renewals = random.nextInt(MAX_STEPS);
        private int lateRenewals = STEPS_AFTER_REVOCATION;
        /// The number of renewals and revocations that may still take effect.
        private int open;

        Held(long id, LeaseTimeChecker.Life life, long seconds) {
            this.id = id;
            this.life = life;
            this.pause = TimeUnit.SECONDS.toNanos(seconds) > STEPS_TO_CHECKPOINT * STEP_NS
                    ? STEPS_TO_CHECKPOINT : 0;
        }

        void step() {
            if (life.revoked()) {
                linger();
            } else if (pause > 0) {
                pause--;
            } else if (renewals-- > 0) {
                renew();
            } else if (revokes && renewals == -1) {
                revoke();
            } else if (open == 0) {
                cluster.up().forEach(this::watch);
            } else if (renewals < -MAX_STEPS) {
                held = null;
            }
        }

        private void linger() {
            if (lateRenewals-- > 0) {
                renew();
                return;
            }
            held = null;
            if (open == 0) {
                checker.forgets(id);
                grant(id);
            }
        }

        private void watch(Machine machine) {
            if (term(machine) != 0
                    && machine.running().member().state().store().view().appliedIndex() >= index) {
                life.waits(term(machine), machine.running().leases().stalledNs());
            }
        }

        private void renew() {
            for (Machine machine : cluster.up()) {
                if (term(machine) != 0) {
                    renewAt(machine, term(machine));
                }
            }
        }

        /// Sends a renewal to a leader. A member that has lost its leadership forwards the renewal,
        /// which may then arrive at any time and so counts as open.
        private void renewAt(Machine leader, long term) {
            Runnable renewed = life.arrives(term);
            open++;
            LeaseClient.renew(cluster, leader, id, answer -> {
                if (term(leader) == term) {
                    open--;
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
            open++;
            var request = LeaseRevokeRequest.newBuilder().setID(id).build();
            caller.call(machine, (services, call, reply) ->
                    LeaseClient.leases(services).leaseRevoke(call, request, reply),
                    Caller.Outcome.of((LeaseRevokeResponse answer) -> {
                        open--;
                        renew();
                    }, () -> { }));
        }
    }
}
