package kv.member.service.lease.expiry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.LeaseCheckpoint;
import kv.member.cluster.MemberPrograms;
import kv.member.service.lease.expiry.LeaseWorld.Renewed;
import kv.store.lease.LeaseListener;
import kv.store.lease.Lessor;
import org.junit.jupiter.api.Test;

class LeaseLoopTest {

    private static final Renewal.Outcome IGNORED = new Renewal.Outcome() {
        @Override
        public void renewed(long ttlSeconds) {
            // the test does not need the result
        }

        @Override
        public void refused(KvException reason) {
            throw reason;
        }
    };

    private final LeaseWorld world = new LeaseWorld();

    @Test
    void revokesALeaseWhenItHasExpiredAndNotBefore() {
        world.grant(7, 5);
        world.after(4.999);
        assertEquals(List.of(), world.revoking());
        world.after(0.001);
        assertEquals(List.of(7L), world.revoking());
        world.commit();
        assertEquals(0, world.lessor.count());
        assertEquals(1, world.loop.expiredTotal());
        assertEquals(List.of(5L), world.gate.grantedSeconds);
    }

    @Test
    void aRenewalRestoresTheFullTime() {
        world.grant(7, 5);
        world.after(4);
        assertEquals(new Renewed(5, null), world.renew(7));
        assertEquals(5, world.remaining(7));
        world.after(4.9);
        assertEquals(List.of(), world.revoking());
        world.after(0.2);
        assertEquals(List.of(7L), world.revoking());
        assertEquals(1, world.loop.renewedTotal());
    }

    /// A turn of the loop may take long, for example because it waits for the disk. A renewal that
    /// arrives meanwhile must still count from its arrival.
    @Test
    void aTurnThatStartedEarlierDoesNotShortenALease() {
        world.lateTurn(3, () -> world.lessor.grant(7, 5));
        assertEquals(5, world.remaining(7));
        world.after(4);
        world.lateTurn(0.5, () -> world.loop.renew(new Renewal(7, Runnable::run, IGNORED)));
        assertEquals(5, world.remaining(7));
        world.after(4.9);
        assertEquals(List.of(), world.revoking());
    }

    @Test
    void aRenewalOfAnUnknownLeaseReturnsZero() {
        assertEquals(new Renewed(0, null), world.renew(7));
        assertEquals(new Renewed(0, null), world.renew(0));
    }

    @Test
    void aRenewalOfAnExpiredLeaseWaitsForTheRevocation() {
        world.grant(7, 5);
        world.after(6);
        assertNull(world.renew(7));
        world.commit();
        assertEquals(new Renewed(0, null), world.answers.get(7L));
    }

    @Test
    void refusesPendingRenewalsWhenTheMemberNoLongerLeads() {
        world.grant(7, 5);
        world.after(6);
        assertNull(world.renew(7));
        world.leads = 0;
        world.after(0.1);
        KvException refusal = world.answers.get(7L).refusal();
        assertEquals(StatusCode.UNKNOWN, refusal.status());
        assertEquals("not a primary lessor", refusal.getMessage());
    }

    @Test
    void aFollowerNeitherRenewsNorRevokes() {
        world.leads = 0;
        world.grant(7, 5);
        assertEquals("not a primary lessor", world.renew(7).refusal().getMessage());
        assertEquals(Long.MAX_VALUE, world.remainingNs(7));
        world.after(100);
        assertEquals(List.of(), world.revoking());
    }

    @Test
    void aNewLeaderStartsWithTheFullTimePlusOneElectionTimeout() {
        world.leads = 0;
        world.grant(7, 5);
        world.after(100);
        world.leads = 3;
        world.after(0);
        assertEquals(5 + LeaseWorld.EXTENSION_S, world.remaining(7));
        world.after(6);
        assertEquals(List.of(7L), world.revoking());
        assertEquals(3, world.log.peek().term());
    }

    @Test
    void proposesARefusedRevocationAgain() {
        world.grant(7, 5);
        world.after(5);
        world.refuse(ErrorCode.TIMEOUT);
        assertEquals(List.of(), world.revoking());
        assertTrue(world.remaining(7) <= 0);
        world.after(1);
        assertEquals(List.of(7L), world.revoking());
        assertNull(world.renew(7), "an expired lease was renewed");
        world.commit();
        assertEquals(new Renewed(0, null), world.answers.get(7L));
    }

    @Test
    void ignoresTheResultOfARevocationFromAnEarlierTerm() {
        world.grant(7, 5);
        world.after(5);
        assertEquals(1, world.log.peek().term());
        world.leads = 3;
        world.after(0);
        world.refuse(ErrorCode.LEADER_CHANGED);
        assertEquals(5 + LeaseWorld.EXTENSION_S, world.remaining(7));
        world.after(5.9);
        assertEquals(List.of(), world.revoking());
        world.after(0.1);
        assertEquals(List.of(7L), world.revoking());
    }

    @Test
    void aLeaseWithAReusedIdHasItsOwnTime() {
        world.grant(7, 5);
        world.after(3);
        world.lessor.remove(world.lessor.require(7));
        world.grant(7, 5);
        world.after(3);
        assertEquals(2, world.remaining(7));
        assertEquals(List.of(), world.revoking());
    }

    @Test
    void aLeaseDoesNotExpireWithTheTimerOfItsSlotsPreviousLease() {
        world.grant(7, 5);
        // The loop is so far behind that it has not heard of these changes.
        world.lessor.listen(LeaseListener.NONE);
        world.lessor.remove(world.lessor.require(7));
        world.grant(8, 60);
        world.after(6);
        assertEquals(List.of(), world.revoking());
        assertEquals(new Renewed(60, null), world.renew(8));
    }

    @Test
    void lateNoticesOfAnEarlierLeaseLeaveTheTimerOfItsSlotAlone() {
        world.lessor.remove(world.lessor.grant(7, 5));
        world.lessor.grant(8, 60);
        world.leads = 2;
        world.turn();
        assertEquals(60 + LeaseWorld.EXTENSION_S, world.remaining(8));
        world.after(60 + LeaseWorld.EXTENSION_S);
        assertEquals(List.of(8L), world.revoking());
    }

    @Test
    void aNewLeaderCountsFromTheTimeAtWhichItNoticesItsTerm() {
        world.grant(7, 5);
        world.lateTurn(3, () -> world.leads = 2);
        assertEquals(5 + LeaseWorld.EXTENSION_S, world.remaining(7));
    }

    @Test
    void theLongestLeaseDoesNotOverflow() {
        world.grant(7, Lessor.MAX_TTL_SECONDS);
        world.after(1);
        assertEquals(Lessor.MAX_TTL_SECONDS - 1, (long) world.remaining(7));
        assertEquals(new Renewed(Lessor.MAX_TTL_SECONDS, null), world.renew(7));
    }

    @Test
    void limitsTheRevocationsInFlight() {
        for (int id = 1; id <= 1000; id++) {
            world.grant(id, 5);
        }
        world.after(5);
        assertEquals(LeaseProposals.MAX_REVOKING, world.revoking().size());
        while (world.lessor.count() > 0) {
            assertTrue(world.revoking().size() <= LeaseProposals.MAX_REVOKING);
            world.commit();
        }
        assertEquals(1000, world.loop.expiredTotal());
    }

    @Test
    void aRestartedMemberStartsWithTheTimeOfTheCheckpoint() {
        world.grant(7, 60);
        world.after(30);
        world.commit();
        world.after(5);
        long kept = world.lessor.require(7).remainingTtlSeconds();
        LeaseWorld restarted = new LeaseWorld(world.lessor);
        assertEquals(kept + LeaseWorld.EXTENSION_S, restarted.remaining(7));
        assertTrue(restarted.remaining(7) >= 25, "the lease would end early");
        assertTrue(restarted.remaining(7) <= 35, "the lease regains " + restarted.remaining(7));
    }

    @Test
    void anEntryContainsUpToAThousandCheckpoints() {
        for (int id = 1; id <= 2500; id++) {
            world.grant(id, 60);
        }
        world.after(8);
        assertEquals(List.of(1000, 1000, 500), world.log.stream().map(proposed ->
                proposed.command().getLeaseCheckpoint().getCheckpointsCount()).toList());
    }

    @Test
    void writesNoCheckpointsInAClusterWithEtcdMembers() {
        world.programs = MemberPrograms.MIXED;
        world.grant(7, 60);
        world.after(30);
        assertEquals(List.of(), world.checkpoints());
        assertEquals(new Renewed(60, null), world.renew(7));
    }

    @Test
    void resetsAllCheckpointsWhenAnEtcdMemberJoins() {
        world.grant(7, 60);
        world.grant(8, 10);
        world.after(30);
        world.commit();
        assertTrue(world.lessor.require(7).checkpointSeconds() > 0);

        world.programs = MemberPrograms.MIXED;
        world.after(1);
        world.refuse(ErrorCode.TIMEOUT);
        world.after(1);
        world.commit();
        assertEquals(0, world.lessor.require(7).checkpointSeconds());
        world.after(5);
        assertEquals(List.of(), List.copyOf(world.log), "it was taken back already");
    }

    /// The member may come back as etcd, which would never reset them.
    @Test
    void resetsItsCheckpointsWhenAMemberStops() {
        world.grant(7, 60);
        world.after(30);
        world.programs = MemberPrograms.UNKNOWN;
        world.after(1);
        world.commit();
        assertEquals(0, world.lessor.require(7).checkpointSeconds());
        world.after(20);
        assertEquals(List.of(), List.copyOf(world.log));
    }

    @Test
    void aNewLeaderKeepsCheckpointsWhileAMemberDoesNotRespond() {
        world.grant(7, 60);
        world.after(30);
        world.commit();
        long left = world.lessor.require(7).checkpointSeconds();
        world.programs = MemberPrograms.UNKNOWN;
        world.leads = 2;
        world.after(20);
        assertEquals(List.of(), List.copyOf(world.log));
        assertEquals(left, world.lessor.require(7).checkpointSeconds());
    }

    @Test
    void writesNoCheckpointForALeaseThatIsRenewedInTime() {
        world.grant(7, 10);
        for (int i = 0; i < 20; i++) {
            world.after(3.3);
            assertEquals(new Renewed(10, null), world.renew(7));
        }
        assertEquals(List.of(), world.checkpoints());
    }

    @Test
    void confirmsARenewalWhenTheCheckpointIsReset() {
        world.grant(7, 60);
        world.after(10);
        assertEquals(50, world.checkpoints().getFirst().getRemainingTTL());
        assertNull(world.renew(7), "a restart would shorten the lease");
        assertEquals(LeaseCheckpoint.newBuilder().setID(7).build(),
                world.checkpoints().getLast());
        world.commit();
        assertEquals(new Renewed(60, null), world.answers.get(7L));
        assertEquals(60, world.lessor.require(7).remainingTtlSeconds());
        assertEquals(new Renewed(60, null), world.renew(7));
    }

    @Test
    void refusesARenewalWhoseCheckpointIsNotReset() {
        world.grant(7, 60);
        world.after(10);
        world.commit();
        assertNull(world.renew(7));
        world.refuse(ErrorCode.LEADER_CHANGED);
        assertEquals("etcdserver: leader changed", world.answers.get(7L).refusal().getMessage());
    }

    @Test
    void refusesPendingRenewalsOnClose() {
        world.grant(7, 5);
        world.after(6);
        assertNull(world.renew(7));
        world.loop.onClose();
        assertEquals("etcdserver: server stopped", world.answers.get(7L).refusal().getMessage());
    }

    /// After random restarts and refusals, a lease must live at least as long as its last response
    /// has promised, and restarts may extend it only by a limited time.
    @Test
    void noLeaseEndsEarlyThroughRestartsAndLostProposals() {
        for (long seed = 0; seed < 50; seed++) {
            new RandomLives(new SplittableRandom(seed)).run();
        }
    }

    /// Renews one lease from time to time, with random commits, refusals and restarts.
    private static final class RandomLives {

        private static final int STEPS = 400;
        private final RandomGenerator random;
        private LeaseWorld world = new LeaseWorld();
        private double promised;
        private double now;

        RandomLives(RandomGenerator random) {
            this.random = random;
        }

        void run() {
            long ttl = 12 + random.nextInt(100);
            world.grant(7, ttl);
            promised = ttl;
            for (int step = 0; step < STEPS && world.lessor.count() > 0; step++) {
                pass(random.nextDouble() * 4);
                switch (random.nextInt(12)) {
                    case 0 -> restart();
                    case 1 -> world.refuse(ErrorCode.TIMEOUT);
                    case 2, 3, 4 -> renew();
                    default -> world.commit();
                }
                assertTrue(world.lessor.count() > 0 || now >= promised,
                        "ended " + (promised - now) + " s early");
            }
        }

        private void pass(double seconds) {
            now += seconds;
            world.after(seconds);
        }

        private void renew() {
            Renewed at = world.renew(7);
            if (at == null) {
                world.commit();
                at = world.answers.get(7L);
            }
            if (at != null && at.ttlSeconds() > 0) {
                promised = now + at.ttlSeconds();
            }
        }

        private void restart() {
            world = new LeaseWorld(world.lessor);
            assertTrue(now + world.remaining(7) >= promised,
                    "a restart takes " + (promised - now - world.remaining(7)) + " s");
        }
    }
}
