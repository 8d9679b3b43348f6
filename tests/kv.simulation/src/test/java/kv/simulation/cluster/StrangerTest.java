package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.MemberAddRequest;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.raftpb.Message;
import kv.api.pb.raftpb.MessageType;
import kv.api.service.ClusterService;
import kv.member.cluster.peer.Peers;
import kv.simulation.world.Invariants;
import kv.simulation.world.SimulatedNetwork;
import kv.simulation.world.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A member that it has not added addresses a founder, with the cluster's id and a higher term.
class StrangerTest {

    private static final long STRANGER = 77;
    private static final long TERM = 1_000;

    private final World world = World.of(1);
    private final Cluster cluster = new Cluster(world, Settings.of(1).withMembers(1));
    private final Machine founder = cluster.machines().getFirst();

    @ParameterizedTest
    @CsvSource({"MsgApp, true", "MsgHeartbeat, true", "MsgVote, false", "MsgPreVote, false"})
    void onlyALeaderStopsASoleFounder(MessageType type, boolean stops) {
        start();
        receive(type);

        assertTrue(term() < TERM);
        assertEquals(stops, isStopped());
    }

    @Test
    void aFounderTakesNothingBeforeItHasAppliedItsFounding() {
        founder.start();
        receive(MessageType.MsgHeartbeat);

        assertTrue(term() < TERM && isStopped());
    }

    @Test
    void aSnapshotIsRefusedAndTheStopSurvivesAPowerLoss() {
        start();
        assertThrows(IOException.class, () -> peers().snapshot(message(MessageType.MsgSnap)));
        run();
        founder.crash("loses power");

        Throwable refusal = assertThrows(Invariants.Violation.class, this::start);
        assertTrue(refusal.getMessage().contains("two clusters"), refusal::getMessage);
    }

    @Test
    void aForcedFounderIsNeverStopped() {
        start();
        founder.crash("loses power");
        cluster.force(founder);
        start();
        receive(MessageType.MsgHeartbeat);

        assertTrue(term() < TERM && !isStopped());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFounderThatHasAddedALearnerIsNeverStopped(boolean restarts) {
        start();
        add(true);
        if (restarts) {
            founder.crash("loses power");
            founder.start();
        }
        receive(MessageType.MsgHeartbeat);

        assertTrue(term() < TERM && !isStopped());
    }

    /// The other voters may have added that leader.
    @Test
    void aFounderThatHasAddedAVoterFollowsAnUnknownLeaderDuringItsReplay() {
        start();
        add(false);
        founder.crash("loses power");
        founder.start();
        receive(MessageType.MsgHeartbeat);

        assertTrue(term() == TERM && !isStopped());
    }

    private void add(boolean learner) {
        MemberAddRequest request = MemberAddRequest.newBuilder().setIsLearner(learner)
                .addPeerURLs(SimulatedNetwork.url(1)).build();
        new Caller(cluster).call(founder, (services, call, reply) ->
                services.find(ClusterService.class).orElseThrow().memberAdd(call, request, reply),
                Caller.Outcome.of((MemberAddResponse _) -> { }, () -> { }));
        run();
    }

    private void start() {
        founder.start();
        world.invariants().rethrow();
        run();
    }

    private void receive(MessageType type) {
        peers().received(message(type), () -> { });
        run();
    }

    /// The context of a transfer makes a leader consider a request for its vote.
    private Message message(MessageType type) {
        return Message.newBuilder().setType(type).setFrom(STRANGER).setTo(founder.id())
                .setTerm(TERM).setLogTerm(TERM).setIndex(1_000)
                .setContext(ByteString.copyFromUtf8("CampaignTransfer")).build();
    }

    private void run() {
        long endNs = world.timeline().elapsedNs() + TimeUnit.SECONDS.toNanos(1);
        while (world.timeline().elapsedNs() < endNs) {
            world.timeline().step();
            world.invariants().rethrow();
        }
    }

    private Peers peers() {
        return founder.running().member().loops().peers();
    }

    private long term() {
        return founder.running().member().loops().raft().view().term();
    }

    private boolean isStopped() {
        return founder.running().member().duplicateCluster().isDone();
    }
}
