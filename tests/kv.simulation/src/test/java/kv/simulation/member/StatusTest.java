package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.api.pb.health.HealthCheckRequest;
import kv.api.pb.health.HealthCheckResponse;
import kv.api.pb.health.HealthCheckResponse.ServingStatus;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.HealthService;
import kv.api.spi.storage.Table;
import kv.member.MemberLoops;
import kv.member.MemberState;
import kv.member.cluster.Cluster;
import kv.member.cluster.LearnerLimit;
import kv.member.consensus.RaftView;
import kv.member.service.Headers;
import kv.member.service.ServiceContext;
import kv.member.service.maintenance.StatusReport;
import kv.store.mvcc.WriteTxn;
import kv.store.schema.MemberRow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests what a member reports about its own state.
class StatusTest {

    private static final long SELF = 7;

    private final SimulatedMember world = new SimulatedMember(1);

    @BeforeEach
    void start() throws Exception {
        world.start();
    }

    private boolean reportsLearner(boolean learner) {
        MemberRow self = new MemberRow(
                SELF, List.of("http://127.0.0.1:2380"), learner, "m1", List.of());
        MemberLoops loops = world.member().loops();
        MemberState state = world.member().state();
        WriteTxn txn = state.store().begin(state.store().appliedIndex() + 1, 1);
        txn.putRow(Table.MEMBERS, MemberRow.key(SELF), self.encode());
        txn.end();
        Cluster cluster = new Cluster(state.store().publish().tables(),
                new LearnerLimit(1));
        ServiceContext context = new ServiceContext(null, null, null, null, state.store()::view,
                cluster, new Headers(1, SELF, () -> RaftView.UNKNOWN));
        return new StatusReport(context, loops.raft(), loops::reportedView, loops.engine(),
                state.alarms(), 0, List::of).get().getIsLearner();
    }

    @Test
    void aLearnerReportsThatItIsOne() {
        assertTrue(reportsLearner(true));
        assertFalse(reportsLearner(false));
    }

    @Test
    void aMemberWithoutALeaderIsServing() {
        assertFalse(world.member().loops().raft().view().hasLeader());
        AwaitedReply<HealthCheckResponse> reply = new AwaitedReply<>();
        world.services().find(HealthService.class).orElseThrow().check(
                ClientCall.unlimited(), HealthCheckRequest.getDefaultInstance(), reply);
        assertEquals(ServingStatus.SERVING, reply.await().getStatus());
    }
}
