package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.service.AwaitedReply;
import kv.api.service.ClientCall;
import kv.api.service.LeaseService;
import org.junit.jupiter.api.Test;

/// Checks that the storage engine of a member with few writes is synced after some time.
class EngineSyncTest {

    /// A power failure keeps unsynced commits by chance, so one seed would prove little.
    private static final int SEEDS = 8;
    private static final int TURNS = 200;

    private static void run(SimulatedMember world) {
        for (int turn = 0; turn < TURNS; turn++) {
            world.turn();
        }
    }

    @Test
    void aCommitIsDurableAfterAMinute() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedMember world = new SimulatedMember(seed);
            world.start();
            world.awaitReady();
            world.services().find(LeaseService.class).orElseThrow().leaseGrant(
                    ClientCall.unlimited(), LeaseGrantRequest.newBuilder().setTTL(1_000).build(),
                    new AwaitedReply<>());
            run(world);
            long applied = world.member().state().store().appliedIndex();
            world.rest(TimeUnit.MINUTES.toNanos(1));
            run(world);

            world.loseAndRestorePower();
            world.start();
            assertEquals(applied, world.member().state().recoveredLog().applied().index());
        }
    }
}
