package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.member.loop.Loop;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The order in which the thread of a sole voter runs its loops.
class OneThreadTest {

    private final SimulatedMember world = new SimulatedMember(1);
    private final MemberUsers users = new MemberUsers(world);

    @BeforeEach
    void start() throws Exception {
        world.start();
        users.connect();
        world.awaitReady();
    }

    /// Runs rounds in each of which the log takes this long.
    private void rounds(int count, long logMs) {
        for (int i = 0; i < count; i++) {
            long startNs = world.nowNs();
            for (Loop loop : world.member().loopsOfOneThread()) {
                loop.doWork(startNs);
                if (loop == world.member().loops().wal()) {
                    world.rest(TimeUnit.MILLISECONDS.toNanos(logMs));
                }
            }
        }
    }

    @Test
    void aLeaseOutlastsASyncDuringWhichItCouldNotBeRenewed() throws Exception {
        assertEquals("", users.call("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(1).setTTL(5).build(), ""));
        rounds(10, 1);
        rounds(1, 20_000);
        rounds(10, 1);
        assertTrue(world.member().state().store().lessor().find(1).isPresent());

        rounds(1_000, 10);
        assertTrue(world.member().state().store().lessor().find(1).isEmpty());
    }
}
