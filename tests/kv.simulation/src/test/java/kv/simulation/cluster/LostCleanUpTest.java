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

/// A client gives up a waiting `Lock` at a follower, just after the leader has gone silent.
class LostCleanUpTest {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final SteadyCluster steady =
            new SteadyCluster(1, PlantedBug.NONE, SteadyCluster.LARGE_SEGMENT_BYTES);
    private final Machine leader = steady.leader();
    private final Machine follower = steady.cluster().machines().get((leader.number() + 1) % 3);

    /// The lost clean-up must not be proposed again. A client's retry at an etcd member would adopt
    /// the lock key without a write, so nothing would stop the clean-up from deleting it.
    @Test
    void aCleanUpThatIsLostWithTheLeaderIsNotRepeated() {
        lock(1);
        ImpatientCall waiting = lock(2);
        assertEquals(2, queueLength());

        steady.clients().get(leader.number()).allowFailures();
        leader.pause(10 * SECOND_NS);
        waiting.cancel();
        steady.runScenario(() -> steady.runFor(3 * SECOND_NS, () -> { }));

        assertTrue(follower.running().member().loops().raft().state().proposalsRepeated() > 0,
                "the writes of waiting clients are repeated");
        assertEquals(2, queueLength());
    }

    private ImpatientCall lock(long lease) {
        var services = steady.cluster().services(follower);
        var call = new ImpatientCall(new SimulatedCall(follower.running().loop()), Long.MAX_VALUE);
        LeaseClient.leases(services).leaseGrant(call,
                LeaseGrantRequest.newBuilder().setID(lease).setTTL(60).build(),
                new AwaitedReply<>());
        steady.runFor(SECOND_NS / 10, () -> { });
        services.find(LockService.class).orElseThrow().lock(call,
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
