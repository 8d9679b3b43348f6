package kv.simulation.checker;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import kv.simulation.world.World;

/// Checks that no lease expires early. Unless a client revoked it, a lease must live for the TTL of
/// its last successful response, measured from the request on the fastest clock that a member may
/// have.
///
/// Confined to the simulation's thread.
public final class LeaseChecker {

    private static final int NORMAL_SPEED = 1_000;

    private final World world;
    private final int fastest;
    private final Map<Long, Long> promisedNs = new HashMap<>();
    private final Set<Long> givenUp = new HashSet<>();
    private final LeaseTimeChecker time;
    private long expired;

    /// @param fastest how much faster than simulated time a member's clock may run, in per mille
    public LeaseChecker(World world, int fastest) {
        this.world = world;
        this.fastest = fastest;
        this.time = new LeaseTimeChecker(world, fastest);
    }

    /// The checker for leases that are renewed at the leader itself.
    public LeaseTimeChecker time() {
        return time;
    }

    /// Number of expired leases.
    public long expired() {
        return expired;
    }

    /// Called when a client receives a TTL for a request that it sent at `askedNs`.
    public void promises(long id, long askedNs, long seconds) {
        long shortestNs =
                TimeUnit.SECONDS.toNanos(seconds) / (NORMAL_SPEED + fastest) * NORMAL_SPEED;
        promisedNs.merge(id, askedNs + shortestNs, Math::max);
    }

    /// The time until which a lease must live, according to the responses so far; 0 if there was
    /// none.
    public long promised(long id) {
        return promisedNs.getOrDefault(id, 0L);
    }

    /// Called when a client requests the revocation of a lease. The lease may end at any time from
    /// now on.
    public void givesUp(long id) {
        givenUp.add(id);
    }

    /// Called before the id of a revoked lease is granted again.
    public void forgets(long id) {
        givenUp.remove(id);
        promisedNs.remove(id);
    }

    /// Called when the revocation of a lease was committed. Fails if the lease should still live.
    public void ends(long id) {
        time.onRevocation(id);
        if (!givenUp.contains(id)) {
            expired++;
            ends(id, 0, promised(id));
        }
    }

    /// Called when a client receives the remaining time of a lease. Fails if the time is too short.
    ///
    /// @param seconds upper limit of the remaining time
    /// @param untilNs the value of [#promised(long)] when the request was sent
    public void ends(long id, long seconds, long untilNs) {
        long earlyNs =
                untilNs - world.timeline().nowNs() - TimeUnit.SECONDS.toNanos(seconds);
        world.invariants().require(earlyNs <= 0 || givenUp.contains(id), "lease time",
                () -> "lease " + id + " ends " + TimeUnit.NANOSECONDS.toMillis(earlyNs)
                        + " ms early");
    }
}
