package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.api.method.Unary;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveRequest;
import kv.api.pb.etcdserverpb.LeaseTimeToLiveResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.simulation.world.SimulatedCall;
import kv.simulation.world.World;
import kv.store.memory.MemoryShare;
import kv.store.range.ReadBudget;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A follower answers `LeaseTimeToLive` with the leader's time and its own list of the keys. All
/// times are simulated.
class LeaseKeysAtFollowerTest {

    private static final long LEASE = 7;
    private static final long TTL_SECONDS = 60;
    private static final int KEY_BYTES = 20_000;
    private static final ByteString KEY = ByteString.copyFromUtf8("k".repeat(KEY_BYTES));
    private static final int APPLY_THREAD = 2;

    private final World world = World.of(1);
    private final Cluster cluster = new Cluster(world, Settings.of(1).withMembers(3));
    private Machine leader;
    private Machine follower;

    @BeforeEach
    void start() {
        cluster.machines().subList(0, 3).forEach(Machine::start);
        runFor(10);
        leader = cluster.up().stream().filter(SteadyCluster::isLeader).findFirst().orElseThrow();
        follower = cluster.machines().get((leader.number() + 1) % 3);
        await(send(follower, LeaseService.class, LeaseService::leaseGrant,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(TTL_SECONDS).build()));
    }

    /// Lists that nothing counted could fill the heap.
    @Test
    void theListWaitsUntilTheMemoryForResponsesHasRoomForIt() {
        attachKey();
        ReadBudget others = reserveAllButHalfOfTheKey();
        AwaitedReply<LeaseTimeToLiveResponse> reply = askForKeys();
        runFor(1);
        assertFalse(reply.future().isDone());

        others.close();
        assertEquals(List.of(KEY), await(reply).getKeysList());
    }

    @Test
    void theListHasAnAcknowledgedKeyThatTheFollowerHasNotApplied() {
        follower.stallThread(APPLY_THREAD, TimeUnit.SECONDS.toNanos(2));
        attachKey();

        LeaseTimeToLiveResponse response = await(askForKeys());
        assertEquals(List.of(KEY), response.getKeysList());
        assertEquals(TTL_SECONDS, response.getGrantedTTL());
    }

    /// Otherwise the lease would seem to be alive without its key, which it never was.
    @Test
    void aLeaseThatEndsBeforeItsKeysAreListedIsMissing() {
        attachKey();
        ReadBudget others = reserveAllButHalfOfTheKey();
        AwaitedReply<LeaseTimeToLiveResponse> reply = askForKeys();
        runFor(1);
        await(send(follower, LeaseService.class, LeaseService::leaseRevoke,
                LeaseRevokeRequest.newBuilder().setID(LEASE).build()));
        others.close();

        assertEquals(-1, await(reply).getTTL());
    }

    private void attachKey() {
        await(send(leader, KvService.class, KvService::put,
                PutRequest.newBuilder().setKey(KEY).setLease(LEASE).build()));
    }

    private AwaitedReply<LeaseTimeToLiveResponse> askForKeys() {
        return send(follower, LeaseService.class, LeaseService::leaseTimeToLive,
                LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build());
    }

    private ReadBudget reserveAllButHalfOfTheKey() {
        List<ReadBudget> reserved = new ArrayList<>();
        follower.running().member().services().context().pool().memory().reserve(
                new SimulatedCall(follower.running().loop()),
                cluster.settings().memory().bytes(MemoryShare.RESPONSES) - KEY_BYTES / 2,
                reserved::add, refusal -> {
                    throw refusal;
                });
        return reserved.getFirst();
    }

    private <S, Q extends MessageLite, R extends MessageLite> AwaitedReply<R> send(
            Machine machine, Class<S> service, Unary.Target<S, Q, R> method, Q request) {
        var reply = new AwaitedReply<R>();
        method.serve(cluster.services(machine).find(service).orElseThrow(),
                new SimulatedCall(machine.running().loop()), request, reply);
        return reply;
    }

    private <R extends MessageLite> R await(AwaitedReply<R> reply) {
        runUntil(reply.future()::isDone);
        return reply.await();
    }

    private void runFor(long seconds) {
        long endNs = world.timeline().elapsedNs() + TimeUnit.SECONDS.toNanos(seconds);
        runUntil(() -> world.timeline().elapsedNs() >= endNs);
    }

    private void runUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertTrue(world.timeline().elapsedNs() < TimeUnit.MINUTES.toNanos(1), "no progress");
            world.timeline().step();
            world.invariants().rethrow();
        }
    }
}
