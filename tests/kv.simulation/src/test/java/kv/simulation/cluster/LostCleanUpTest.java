package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.LockService;
import kv.simulation.checker.LockChecker;
import kv.simulation.plant.PlantedBug;
import kv.simulation.world.ImpatientCall;
import kv.simulation.world.SimulatedCall;
import org.junit.jupiter.api.Test;

/// A client gives up a `Lock` at a follower, while the cluster commits nothing.
class LostCleanUpTest {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final SteadyCluster steady =
            new SteadyCluster(1, PlantedBug.NONE, SteadyCluster.LARGE_SEGMENT_BYTES);
    private final Machine leader = steady.leader();
    private final Machine follower = steady.cluster().machines().get((leader.number() + 1) % 3);

    @Test
    void aCleanUpThatIsLostWithTheLeaderIsRepeated() {
        lock(1);
        ImpatientCall waiting = lock(2);
        assertEquals(2, queueLength());

        steady.clients().get(leader.number()).allowFailures();
        leader.pause(10 * SECOND_NS);
        waiting.cancel();
        steady.runScenario(() -> steady.runFor(3 * SECOND_NS, () -> { }));

        assertEquals(1, queueLength());
    }

    /// No disk syncs for longer than the request timeout.
    @Test
    void aKeyThatIsCreatedLongAfterItsCallWasCancelledIsRemoved() {
        lock(1);
        ImpatientCall slow = grant(2);
        steady.clients().forEach(SteadyClient::allowFailures);
        steady.cluster().machines().forEach(machine -> machine.stallDisk(12 * SECOND_NS));
        lock(slow, 2);
        slow.cancel();
        steady.runScenario(() -> steady.runFor(20 * SECOND_NS, () -> { }));

        assertTrue(steady.cluster().checkers().committedLog().model().changes().stream()
                .anyMatch(change -> change.lease() == 2), "the key has existed");
        assertEquals(1, queueLength());
    }

    private ImpatientCall grant(long lease) {
        var call = new ImpatientCall(new SimulatedCall(follower.running().loop()), Long.MAX_VALUE);
        LeaseClient.leases(steady.cluster().services(follower)).leaseGrant(call,
                LeaseGrantRequest.newBuilder().setID(lease).setTTL(60).build(),
                new AwaitedReply<>());
        steady.runFor(SECOND_NS / 10, () -> { });
        return call;
    }

    private ImpatientCall lock(long lease) {
        return lock(grant(lease), lease);
    }

    private ImpatientCall lock(ImpatientCall call, long lease) {
        steady.cluster().services(follower).find(LockService.class).orElseThrow().lock(call,
                LockRequest.newBuilder().setName(LockChecker.NAME).setLease(lease).build(),
                new AwaitedReply<>());
        steady.runFor(SECOND_NS / 10, () -> { });
        return call;
    }

    private long queueLength() {
        var model = steady.cluster().checkers().committedLog().model();
        return model.all(model.revision()).keySet().stream()
                .filter(key -> key.startsWith(LockChecker.NAME)).count();
    }
}
