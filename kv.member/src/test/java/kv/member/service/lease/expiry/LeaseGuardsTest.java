package kv.member.service.lease.expiry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import kv.api.ErrorCode;
import kv.store.lease.Lease;
import kv.store.lease.Lessor;
import org.junit.jupiter.api.Test;

/// What the lease loop does at a change of the leader, under overload, and when it is idle.
class LeaseGuardsTest {

    private final LeaseWorld world = new LeaseWorld();

    @Test
    void aRenewalAtTheVeryEndOfALeaseDoesNotPassItsProposedRevocation() {
        world.grant(7, 5);
        world.after(5);

        assertNull(world.renew(7));
    }

    @Test
    void aDeposedLeaderConfirmsNoRenewalThatItTakesInTheSameTurn() {
        world.grant(7, 5);
        world.leads = 0;

        assertNotNull(world.renew(7).refusal());
        assertEquals(Long.MAX_VALUE, world.remainingNs(7));
    }

    @Test
    void aRenewalThatANewLeaderTakesInItsFirstTurnCountsFromItsArrival() {
        world.leads = 0;
        world.lessor.checkpoint(world.grant(7, 60), 2);

        world.leads = 2;
        world.loop.arrived(7);
        world.turn();

        assertEquals(60, world.remaining(7));
    }

    @Test
    void renewalsThatWaitForARevocationOrAResetAreRefusedOnlyOnce() {
        world.grant(7, 5);
        world.grant(8, 60);
        world.after(10);
        assertNull(world.renew(7));
        assertNull(world.renew(8));

        world.leads = 0;
        world.turn();
        world.refuse(ErrorCode.LEADER_CHANGED);
        world.lessor.remove(world.lessor.require(7));
        world.turn();

        assertNotNull(world.answers.get(7L).refusal());
        assertNotNull(world.answers.get(8L).refusal());
    }

    @Test
    void aRenewalWhoseResetIsNotProposedYetIsRefusedOnceAtAStop() {
        world.grant(7, 60);
        world.after(10);
        world.enqueueRenewal(7);

        world.loop.onClose();
        world.loop.onClose();

        assertEquals("etcdserver: server stopped", world.answers.get(7L).refusal().getMessage());
    }

    @Test
    void anOverloadedLeaderRefusesARenewalThatNeedsAReset() {
        world.grant(7, 60);
        world.after(10);
        world.gate.overloaded = true;

        assertEquals(Optional.of(ErrorCode.TOO_MANY_REQUESTS), world.renew(7).refusal().code());
    }

    @Test
    void allRevocationsAreProposedAgainAfterAnOverload() {
        IntStream.rangeClosed(1, LeaseProposals.MAX_REVOKING).forEach(id -> world.grant(id, 5));
        world.gate.overloaded = true;
        world.after(5);

        world.gate.overloaded = false;
        world.after(1);

        assertEquals(LeaseProposals.MAX_REVOKING, world.revoking().size());
    }

    @Test
    void aLateNoticeOfARevocationRemovesOnlyTheTimerOfItsOwnLease() {
        Lease revoked = world.grant(7, 5);
        world.lessor.remove(revoked);
        world.turn();
        assertEquals(Long.MAX_VALUE, world.loop.remainingNs(revoked));
        world.grant(8, 5);

        world.loop.revoked(revoked);
        world.after(5);

        assertEquals(List.of(8L), world.revoking());
    }

    @Test
    void aTaskRunsWhenTheTimersOfEarlierGrantsHaveStarted() {
        List<Double> seen = new ArrayList<>();
        world.lessor.grant(7, 5);

        world.loop.whenCurrent(Runnable::run, () -> seen.add(world.remaining(7)));
        world.turn();

        assertEquals(List.of(5.0), seen);
    }

    @Test
    void theLongestLeaseDoesNotExpireAtOnceOnAMemberThatHasRunForYears() {
        world.after(TimeUnit.DAYS.toSeconds(10 * 365));

        world.grant(7, Lessor.MAX_TTL_SECONDS);

        assertEquals(List.of(), world.revoking());
    }

    @Test
    void theLoopSleepsUntilTheNextExpiryButAtMostASecond() {
        world.grant(7, 5);
        world.after(1);
        assertEquals(1, world.secondsUntilNextTurn());

        world.after(3.5);

        assertEquals(0.5, world.secondsUntilNextTurn());
    }

    @Test
    void theLoopDoesNotSpinWhileExpiredLeasesWaitForTheirTurn() {
        IntStream.rangeClosed(0, LeaseProposals.MAX_REVOKING).forEach(id -> world.grant(id + 1, 5));

        world.after(5);

        assertEquals(1, world.secondsUntilNextTurn());
    }

    @Test
    void theLoopPollsOnlyWhileItWaitsForTheLog() {
        world.grant(7, 60);
        world.after(10);
        world.renew(7);
        world.append();
        assertEquals(0.01, world.secondsUntilNextTurn(), "for a commit");
        world.commitOnly();
        world.renew(8);
        assertEquals(0.01, world.secondsUntilNextTurn(), "for apply");

        world.leads = 0;
        world.turn();
        assertEquals(1, world.secondsUntilNextTurn());
        world.elected = true;
        assertEquals(0.01, world.secondsUntilNextTurn(), "for the first entry of its term");
    }
}
