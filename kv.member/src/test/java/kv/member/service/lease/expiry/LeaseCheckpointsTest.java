package kv.member.service.lease.expiry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import kv.api.ErrorCode;
import kv.api.pb.etcdserverpb.LeaseCheckpoint;
import kv.member.cluster.MemberPrograms;
import kv.member.service.lease.expiry.LeaseWorld.Renewed;
import kv.store.lease.Lease;
import org.junit.jupiter.api.Test;

/// When checkpoints are written and reset. None may leave a lease less time than was promised.
class LeaseCheckpointsTest {

    private final LeaseWorld world = new LeaseWorld();

    @Test
    void aResetDoesNotCoverACheckpointThatWasProposedAfterIt() {
        world.grant(7, 60);
        world.after(10);

        assertALaterCheckpointNeedsItsOwnReset();
    }

    @Test
    void theResetOfAnEarlierLeadersCheckpointDoesNotCoverALaterOne() {
        world.lessor.checkpoint(world.grant(7, 60), 50);
        world.leads = 2;

        assertALaterCheckpointNeedsItsOwnReset();
    }

    @Test
    void aLeaseGetsACheckpointEveryTenthOfItsTimeLessTheMargins() {
        world.grant(7, 1_000);

        for (int second = 0; second < 200; second++) {
            world.after(1);
        }

        assertEquals(List.of(903L, 806L), remainingInCheckpoints());
    }

    /// A checkpoint with a remaining TTL of 0 would give the lease its full time again.
    @Test
    void anExpiredLeaseGetsNoCheckpoint() {
        world.grant(7, 60);

        world.after(60);

        assertEquals(List.of(), world.checkpoints());
    }

    @Test
    void aLeaseGetsNoCheckpointWhileItHasItsFullTimeLeft() {
        var timers = new LeaseTimers(world.lessor, TimeUnit.SECONDS.toNanos(20));
        world.grant(7, 60);
        timers.begin(0);

        assertEquals(List.of(),
                timers.takeCheckpoints(TimeUnit.SECONDS.toNanos(20), 1, unused -> false));
    }

    @Test
    void checkpointsThatAreDueWithinHalfASecondShareAnEntry() {
        for (int id = 1; id <= 3; id++) {
            world.grant(id, 60);
            world.after(0.1);
        }
        world.after(6.7);
        world.after(0.1);
        world.after(0.1);
        assertEquals(1, world.checkpoints().size());

        world.after(0.3);

        assertEquals(List.of(2, 3), List.of(world.log.size(), world.checkpoints().size()));
    }

    @Test
    void atMostFourEntriesWithCheckpointsAreUnderWay() {
        world.grant(7, 100);

        assertEquals(4, entriesAfterFiveIntervals());
        world.commit();
        world.commit();
        world.renew(7);
        world.commit();
        assertEquals(4, entriesAfterFiveIntervals());
        world.refuse(ErrorCode.TIMEOUT);
        assertEquals(4, entriesAfterFiveIntervals());
    }

    @Test
    void checkpointsAreResetOnceEachTimeThatAnEtcdMemberJoins() {
        world.grant(7, 100);
        for (int round = 0; round < 2; round++) {
            world.programs = MemberPrograms.KVD_ALONE;
            world.after(10);
            world.commit();

            world.programs = MemberPrograms.MIXED;
            world.after(1);
            world.after(1);

            assertEquals(List.of(0L), remainingInCheckpoints());
            world.commit();
        }
    }

    @Test
    void aLeaderResetsTheCheckpointsThatAnotherHasWrittenBetweenItsTerms() {
        world.programs = MemberPrograms.MIXED;
        Lease lease = world.grant(7, 60);
        world.after(1);
        world.lessor.checkpoint(lease, 50);

        world.leads = 3;
        world.after(1);

        assertEquals(List.of(0L), remainingInCheckpoints());
    }

    private void assertALaterCheckpointNeedsItsOwnReset() {
        assertNull(world.renew(7));
        world.after(10);
        world.commit();
        assertEquals(new Renewed(60, null), world.answers.get(7L), "that one counts from it");

        assertNull(world.renew(7));
    }

    private int entriesAfterFiveIntervals() {
        IntStream.range(0, 5).forEach(unused -> world.after(8));
        return world.log.size();
    }

    private List<Long> remainingInCheckpoints() {
        return world.checkpoints().stream().map(LeaseCheckpoint::getRemainingTTL).toList();
    }
}
