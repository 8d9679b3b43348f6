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

    private static final int NORMAL_SPEED_PER_MILLE = 1_000;
    /// The election timeout, by which a new leader extends each lease.
    private static final long EXTENSION_SECONDS = 1;
    private static final long MAX_EXPIRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final World world;
    private final int clockDriftPerMille;
    private final Map<Long, TrackedLease> leasesById = new HashMap<>();

    /// @param clockDriftPerMille how much faster or slower a member's clock may run, in per mille
    LeaseTimeChecker(World world, int clockDriftPerMille) {
        this.world = world;
        this.clockDriftPerMille = clockDriftPerMille;
    }

    /// Called when a client learns of a grant that it requested at `askedNs`.
    public TrackedLease onGrant(long id, long askedNs, long seconds) {
        TrackedLease life = new TrackedLease(id, seconds, askedNs);
        leasesById.put(id, life);
        return life;
    }

    /// Called for each proposal of a member, before the proposal reaches the Raft core.
    public void onProposal(PendingProposal proposal) {
        if (proposal.leaderTerm() == 0) {
            return;
        }
        try {
            TrackedLease life = leasesById.get(InternalRaftRequest
                    .parseFrom(proposal.payload().bytes()).getLeaseRevoke().getID());
            if (life != null) {
                life.onExpiryProposed(proposal.leaderTerm());
            }
        } catch (InvalidProtocolBufferException e) {
            world.invariants().violated("a proposal is not a valid command", e);
        }
    }

    void onRevocation(long id) {
        TrackedLease life = leasesById.remove(id);
        if (life != null) {
            life.revoked = true;
        }
    }

    private long nowNs() {
        return world.timeline().nowNs();
    }

    /// What is known about a lease in one term.
    private static final class TermState {

        private long earliestEndNs;
        private long firstSeenNs;
        private long renewedNs;
        private boolean expired;
    }

    /// A lease from one grant until its revocation.
    public final class TrackedLease {

        private final long id;
        private final long ttlSeconds;
        private final Map<Long, TermState> terms = new HashMap<>();
        private long promisedUntilNs;
        private boolean revoked;

        private TrackedLease(long id, long ttlSeconds, long askedNs) {
            this.id = id;
            this.ttlSeconds = ttlSeconds;
            this.promisedUntilNs = askedNs + shortestTtlNs();
        }

        /// Whether the lease's revocation is committed.
        public boolean isRevoked() {
            return revoked;
        }

        /// Called when a renewal arrives at a leader that has applied an entry of its term.
        ///
        /// @return a callback to run if this leader renews the lease in this term
        public Runnable onRenewalArrival(long termNumber) {
            TermState term = term(termNumber);
            boolean over = revoked || term.expired;
            long untilNs = nowNs() + shortestTtlNs();
            if (!over && nowNs() < Math.max(promisedUntilNs, term.earliestEndNs)) {
                term.earliestEndNs = untilNs;
            }
            return () -> {
                world.invariants().require(!over, "renewal after revocation",
                        () -> "lease " + id + " is renewed in term " + termNumber);
                promisedUntilNs = Math.max(promisedUntilNs, untilNs);
                term.renewedNs = nowNs();
            };
        }

        /// Requires that the lease's expiry is not overdue. Called periodically while no renewal is
        /// under way, for a leader that has applied the grant and an entry of its term.
        ///
        /// @param heldUntilNs the end of the latest stall of the leader's lease thread
        public void requirePromptExpiry(long termNumber, long heldUntilNs) {
            TermState term = term(termNumber);
            term.firstSeenNs = term.firstSeenNs == 0 ? nowNs() : term.firstSeenNs;
            long lateNs = nowNs() - (term.renewedNs != 0
                    ? Math.max(term.renewedNs + longestTtlNs(ttlSeconds), heldUntilNs)
                    : Math.max(term.firstSeenNs, heldUntilNs)
                            + longestTtlNs(ttlSeconds + EXTENSION_SECONDS));
            world.invariants().require(
                    term.expired || lateNs <= MAX_EXPIRY_DELAY_NS, "prompt expiry",
                    () -> "lease " + id + " is " + TimeUnit.NANOSECONDS.toMillis(lateNs)
                            + " ms overdue in term " + termNumber);
        }

        private void onExpiryProposed(long termNumber) {
            TermState term = term(termNumber);
            long earlyNs = term.earliestEndNs - nowNs();
            world.invariants().require(earlyNs <= 0, "renewal in time",
                    () -> "lease " + id + " expires " + TimeUnit.NANOSECONDS.toMillis(earlyNs)
                            + " ms early in term " + termNumber);
            term.expired = true;
        }

        private TermState term(long termNumber) {
            return terms.computeIfAbsent(termNumber, _ -> new TermState());
        }

        private long shortestTtlNs() {
            return TimeUnit.SECONDS.toNanos(ttlSeconds)
                    / (NORMAL_SPEED_PER_MILLE + clockDriftPerMille) * NORMAL_SPEED_PER_MILLE;
        }

        private long longestTtlNs(long ownSeconds) {
            return TimeUnit.SECONDS.toNanos(ownSeconds)
                    / (NORMAL_SPEED_PER_MILLE - clockDriftPerMille) * NORMAL_SPEED_PER_MILLE;
        }
    }
}
