package kv.simulation.checker;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.consensus.command.PendingProposal;
import kv.simulation.world.World;

/// Checks that leases expire neither early nor late, for leases whose client renews them at the
/// leader.
///
/// - A leader does not propose the revocation before the TTL has passed since a renewal that
///   reached it in time, even if that renewal has no response yet.
/// - The leader proposes the revocation soon after the TTL, unless its lease thread is stalled.
/// - No renewal succeeds that arrives after that proposal, or after the commit of a revocation.
///
/// Confined to the simulation's thread.
public final class LeaseTimeChecker {

    private static final int NORMAL_SPEED = 1_000;
    /// The election timeout, by which a new leader extends each lease.
    private static final long EXTENSION_S = 1;
    private static final long PROMPT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final World world;
    private final int spread;
    private final Map<Long, Life> lives = new HashMap<>();

    /// @param spread how much faster or slower a member's clock may run, in per mille
    LeaseTimeChecker(World world, int spread) {
        this.world = world;
        this.spread = spread;
    }

    /// Called when a client learns of a grant that it requested at `askedNs`.
    public Life granted(long id, long askedNs, long seconds) {
        Life life = new Life(id, seconds, askedNs);
        lives.put(id, life);
        return life;
    }

    /// Called for each proposal of a member, before the proposal reaches the Raft core.
    public void proposed(PendingProposal proposal) {
        if (proposal.leaderTerm() == 0) {
            return;
        }
        try {
            Life life = lives.get(InternalRaftRequest.parseFrom(proposal.payload().bytes())
                    .getLeaseRevoke().getID());
            if (life != null) {
                life.expires(proposal.leaderTerm());
            }
        } catch (InvalidProtocolBufferException e) {
            world.invariants().violated("a proposal is not a valid command", e);
        }
    }

    void revoked(long id) {
        Life life = lives.remove(id);
        if (life != null) {
            life.revoked = true;
        }
    }

    private long now() {
        return world.timeline().nowNs();
    }

    /// What is known about a lease in one term.
    private static final class Term {

        private long earliestEndNs;
        private long seenNs;
        private long renewedNs;
        private boolean expired;
    }

    /// A lease from one grant until its revocation.
    public final class Life {

        private final long id;
        private final long seconds;
        private final Map<Long, Term> terms = new HashMap<>();
        private long promisedNs;
        private boolean revoked;

        private Life(long id, long seconds, long askedNs) {
            this.id = id;
            this.seconds = seconds;
            this.promisedNs = askedNs + shortestNs();
        }

        /// Whether the lease's revocation is committed.
        public boolean revoked() {
            return revoked;
        }

        /// Called when a renewal arrives at a leader that has applied an entry of its term.
        ///
        /// @return a callback to run if this leader renews the lease in this term
        public Runnable arrives(long termNumber) {
            Term term = term(termNumber);
            boolean over = revoked || term.expired;
            long untilNs = now() + shortestNs();
            if (!over && now() < Math.max(promisedNs, term.earliestEndNs)) {
                term.earliestEndNs = untilNs;
            }
            return () -> {
                world.invariants().require(!over, "renewal after revocation",
                        () -> "lease " + id + " is renewed in term " + termNumber);
                promisedNs = Math.max(promisedNs, untilNs);
                term.renewedNs = now();
            };
        }

        /// Requires that the lease's expiry is not overdue. Called periodically while no renewal is
        /// under way, for a leader that has applied the grant and an entry of its term.
        ///
        /// @param heldUntilNs the end of the latest stall of the leader's lease thread
        public void waits(long termNumber, long heldUntilNs) {
            Term term = term(termNumber);
            term.seenNs = term.seenNs == 0 ? now() : term.seenNs;
            long lateNs = now() - (term.renewedNs != 0
                    ? Math.max(term.renewedNs + longestNs(seconds), heldUntilNs)
                    : Math.max(term.seenNs, heldUntilNs) + longestNs(seconds + EXTENSION_S));
            world.invariants().require(term.expired || lateNs <= PROMPT_NS, "prompt expiry",
                    () -> "lease " + id + " is " + TimeUnit.NANOSECONDS.toMillis(lateNs)
                            + " ms overdue in term " + termNumber);
        }

        private void expires(long termNumber) {
            Term term = term(termNumber);
            long earlyNs = term.earliestEndNs - now();
            world.invariants().require(earlyNs <= 0, "renewal in time",
                    () -> "lease " + id + " expires " + TimeUnit.NANOSECONDS.toMillis(earlyNs)
                            + " ms early in term " + termNumber);
            term.expired = true;
        }

        private Term term(long termNumber) {
            return terms.computeIfAbsent(termNumber, _ -> new Term());
        }

        private long shortestNs() {
            return TimeUnit.SECONDS.toNanos(seconds) / (NORMAL_SPEED + spread) * NORMAL_SPEED;
        }

        private long longestNs(long ownSeconds) {
            return TimeUnit.SECONDS.toNanos(ownSeconds) / (NORMAL_SPEED - spread) * NORMAL_SPEED;
        }
    }
}
