package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.method.Unary;
import kv.api.pb.etcdserverpb.DowngradeRequest;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberPromoteRequest;
import kv.api.pb.etcdserverpb.MoveLeaderRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.ClusterService;
import kv.api.service.KvService;
import kv.api.service.MaintenanceService;
import kv.simulation.world.NetworkConditions;
import kv.simulation.world.SimulatedCall;
import kv.simulation.world.SimulatedNetwork;
import kv.simulation.world.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// Provokes the errors that only a cluster of several members can give. The recordings of single
/// members contain most of the others.
class ClusterErrorsTest {

    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
    private static final MemberAddRequest LEARNER = MemberAddRequest.newBuilder()
            .addPeerURLs(SimulatedNetwork.url(3)).setIsLearner(true).build();

    private final World world = World.of(1);
    private final Cluster cluster = new Cluster(world, Settings.of(1));
    private Machine leader;
    private Machine follower;

    private void start() {
        cluster.machines().subList(0, 3).forEach(Machine::start);
        pass(10);
        for (Machine machine : cluster.up()) {
            if (machine.running().member().loops().raft().view().leads()) {
                leader = machine;
            } else {
                follower = machine;
            }
        }
    }

    private void pass(int seconds) {
        long endNs = world.timeline().elapsedNs() + TimeUnit.SECONDS.toNanos(seconds);
        while (world.timeline().elapsedNs() < endNs) {
            world.timeline().step();
            world.invariants().rethrow();
        }
    }

    private <S, Q extends MessageLite, R extends MessageLite> R call(
            Class<S> service, Unary.Target<S, Q, R> method, Q request) {
        var reply = new AwaitedReply<R>();
        method.serve(cluster.services(follower).find(service).orElseThrow(),
                new SimulatedCall(follower.running().loop()), request, reply);
        pass(10);
        assertTrue(reply.future().isDone(), "no response");
        return reply.await();
    }

    private static void assertError(ErrorCode expected, Executable call) {
        assertEquals(expected.text(), assertThrows(KvException.class, call).getMessage());
    }

    @Test
    void aNewClusterHasNoVersionToDowngrade() {
        cluster.machines().subList(0, 3).forEach(Machine::start);
        follower = cluster.machines().getFirst();
        assertError(ErrorCode.CLUSTER_VERSION_UNAVAILABLE, () -> call(
                MaintenanceService.class, MaintenanceService::downgrade,
                DowngradeRequest.newBuilder().setVersion("3.6").build()));
    }

    @Test
    void aFollowerCannotTransferTheLeadership() {
        start();
        assertError(ErrorCode.NOT_LEADER, () -> call(MaintenanceService.class,
                MaintenanceService::moveLeader, MoveLeaderRequest.getDefaultInstance()));
    }

    @Test
    void aLearnerThatHasNotStartedCannotBePromoted() {
        start();
        long id = call(ClusterService.class, ClusterService::memberAdd, LEARNER)
                .getMember().getID();
        assertError(ErrorCode.LEARNER_NOT_READY, () -> call(
                ClusterService.class, ClusterService::memberPromote,
                MemberPromoteRequest.newBuilder().setID(id).build()));
    }

    @Test
    void aWriteThatIsLostWithTheLeaderIsRepeated() {
        start();
        loseTheNextProposal(leader::retire);
        assertTrue(call(KvService.class, KvService::put, PUT).hasHeader());
        assertEquals(1, follower.running().member().loops().raft().state().proposalsRepeated());
    }

    @Test
    void aChangeOfTheMembersIsLostWithTheLeader() {
        start();
        loseTheNextProposal(leader::retire);
        assertError(ErrorCode.TIMEOUT_DUE_TO_LEADER_FAIL, () -> call(
                ClusterService.class, ClusterService::memberAdd, LEARNER));
    }

    @Test
    void aWriteIsLostWithTheConnection() {
        start();
        assertLostWrite(ErrorCode.TIMEOUT_DUE_TO_CONNECTION_LOST,
                () -> cluster.network().cut(follower.number(), leader.number(), true));
    }

    @Test
    void aWriteIsLostWithoutAKnownReason() {
        start();
        assertLostWrite(ErrorCode.TIMEOUT, () -> { });
    }

    private void assertLostWrite(ErrorCode expected, Runnable fault) {
        loseTheNextProposal(fault);
        assertError(expected, () -> call(KvService.class, KvService::put, PUT));
    }

    /// The network loses it on its way to the leader. Then the fault occurs.
    private void loseTheNextProposal(Runnable fault) {
        cluster.network().conditions(new NetworkConditions(1_000, 0, 1_000_000));
        world.timeline().after(TimeUnit.MILLISECONDS.toNanos(50), () -> {
            cluster.network().conditions(NetworkConditions.HEALTHY);
            fault.run();
        });
    }
}
