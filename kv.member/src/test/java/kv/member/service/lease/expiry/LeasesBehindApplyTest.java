package kv.member.service.lease.expiry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.ArrayList;
import java.util.List;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.member.service.lease.expiry.LeaseWorld.Renewed;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.raft.model.Payload;
import org.junit.jupiter.api.Test;

/// Leases while entries of the log wait to be applied.
class LeasesBehindApplyTest {

    private static final Renewed GONE = new Renewed(0, null);

    private final LeaseWorld world = new LeaseWorld();

    private void requestGrant(long id, long ttlSeconds) {
        InternalRaftRequest.Builder command = InternalRaftRequest.newBuilder();
        command.getLeaseGrantBuilder().setID(id).setTTL(ttlSeconds);
        world.request(command);
    }

    @Test
    void onlyAnUnknownLeaseWaitsForApply() {
        world.grant(7, 5);
        requestGrant(8, 60);
        world.commitOnly();
        assertEquals(new Renewed(5, null), world.renew(7));
        assertNull(world.renew(8));
        assertNull(world.renew(9));
        world.apply(1);
        assertEquals(new Renewed(60, null), world.answers.get(8L));
        assertEquals(GONE, world.answers.get(9L));
    }

    @Test
    void theTimeOfANewLeaseBeginsWithTheEndOfItsBatch() {
        List<Runnable> tasks = new ArrayList<>();
        world.batchEnd = tasks::add;
        world.grant(7, 5);
        world.after(60);
        tasks.forEach(Runnable::run);
        world.turn();
        assertEquals(5, world.remaining(7));
    }

    @Test
    void aRenewalCountsBeforeTheLeadershipIsConfirmed() {
        world.grant(7, 5);
        world.grant(8, 5);
        world.after(4.9);
        world.loop.arrived(7);
        world.after(0.2);
        assertEquals(List.of(8L), world.revoking());
        world.loop.arrived(8);
        assertNull(world.renew(8), "its revocation is proposed");
    }

    @Test
    void aNewLeaderRenewsWhenItHasAppliedAnEntry() {
        world.leads = 0;
        world.grant(7, 5);
        world.elected = true;
        world.request(InternalRaftRequest.newBuilder());
        world.commitOnly();
        assertNull(world.renew(7));
        world.leads = 2;
        world.apply(1);
        assertEquals(new Renewed(5, null), world.answers.get(7L));
    }

    @Test
    void aResetCountsFromItsCommit() {
        world.grant(7, 60);
        world.after(10);
        assertNull(world.renew(7));
        world.append();
        assertNull(world.answers.get(7L));
        world.commitOnly();
        assertEquals(new Renewed(60, null), world.answers.get(7L));
    }

    @Test
    void aResetIsNotCommittedByTheEntriesOfTheNextLeader() {
        world.grant(7, 60);
        world.after(10);
        assertNull(world.renew(7));
        world.append();
        world.leads = 0;
        world.commitOnly();
        assertEquals(LeaseLoop.NOT_PRIMARY, world.answers.get(7L).refusal().getMessage());
    }

    @Test
    void noRenewalPassesARevocationInTheLog() {
        world.grant(7, 5);
        world.requestRevocation(7, "root");
        world.append();
        assertNull(world.renew(7));
        world.commit();
        assertEquals(GONE, world.answers.get(7L));
    }

    @Test
    void noRenewalPassesARevocationThatIsCommittedWhileItWaits() {
        requestGrant(7, 5);
        world.commitOnly();
        assertNull(world.renew(7));
        world.requestRevocation(7, "root");
        world.commitOnly();
        world.apply(1);
        assertNull(world.answers.get(7L));
        world.apply(1);
        assertEquals(GONE, world.answers.get(7L));
    }

    @Test
    void aRenewalBehindARevocationAndAGrantIsForTheNewLease() {
        world.grant(7, 5);
        world.requestRevocation(7, "root");
        requestGrant(7, 60);
        world.commitOnly();
        assertNull(world.renew(7));
        world.apply(1);
        assertNull(world.answers.get(7L));
        world.apply(1);
        assertEquals(new Renewed(60, null), world.answers.get(7L));
    }

    @Test
    void theTimerOfARevokedLeaseDoesNotHitANewOneWithItsId() {
        world.grant(7, 20);
        world.requestRevocation(7, "root");
        requestGrant(7, 60);
        world.commitOnly();
        world.after(10);
        world.after(11);
        assertEquals(2, world.log.size(), "neither a checkpoint nor an expiry");
        world.apply(2);
        assertEquals(List.of(), List.copyOf(world.log));
        assertEquals(60, world.remaining(7));
    }

    @Test
    void deniedRevocationsHoldUpNeitherARenewalNorAnExpiry() {
        world.grant(7, 5);
        world.requestRevocation(7, LeaseWorld.NO_RIGHTS);
        world.commitOnly();
        assertNull(world.renew(7));
        world.requestRevocation(7, LeaseWorld.NO_RIGHTS);
        world.commitOnly();
        world.apply(1);
        assertEquals(new Renewed(5, null), world.answers.get(7L));

        world.after(5);
        world.requestRevocation(7, LeaseWorld.NO_RIGHTS);
        world.commitOnly();
        world.apply(1);
        world.commit();
        assertEquals(0, world.lessor.count());
    }

    @Test
    void forgetsARevocationThatALaterTermHasReplaced() {
        world.grant(7, 5);
        world.requestRevocation(7, "root");
        world.append();
        world.log.clear();
        world.leads = 3;
        world.loop.appended(List.of(new Entry(3, 1, EntryKind.NORMAL, Payload.EMPTY)));
        assertEquals(new Renewed(5, null), world.renew(7));
    }

    @Test
    void laterEntriesDoNotHideARevocation() {
        world.grant(7, 5);
        world.requestRevocation(7, "root");
        world.requestRevocation(8, "root");
        world.append();
        assertNull(world.renew(7));
    }

    @Test
    void aRenewalBehindARevocationWaitsForNoLaterEntry() {
        world.grant(7, 5);
        world.requestRevocation(7, "root");
        world.commitOnly();
        assertNull(world.renew(7));
        requestGrant(8, 5);
        world.commitOnly();
        world.apply(1);
        assertEquals(GONE, world.answers.get(7L));
    }

    @Test
    void noRenewalPassesARevocationThatIsAppendedDuringItsReset() {
        world.grant(7, 60);
        world.after(10);
        world.commit();
        world.requestRevocation(7, LeaseWorld.NO_RIGHTS);
        world.commitOnly();
        assertNull(world.renew(7));
        world.apply(1);
        world.requestRevocation(7, "root");
        world.commit();
        assertEquals(GONE, world.answers.get(7L));
    }

    @Test
    void aDeniedRevocationDoesNotEndTheCheckpointsOfItsLease() {
        world.grant(7, 60);
        world.requestRevocation(7, LeaseWorld.NO_RIGHTS);
        world.commit();
        world.after(10);
        assertEquals(1, world.checkpoints().size());
    }

    @Test
    void expiriesThatAClientsRevocationHasMadeNeedlessLeaveRoomForOthers() {
        int count = LeaseProposals.MAX_REVOKING;
        for (int id = 1; id <= count; id++) {
            world.grant(id, 5);
            world.requestRevocation(id, "root");
        }
        world.grant(count + 1, 6);
        world.commitOnly();
        world.after(5);
        world.apply(count);
        world.after(1);
        assertEquals(List.of(count + 1L), world.revoking());
    }

    @Test
    void aRenewalThatWaitsForApplyIsRefusedOnceWhenTheLeaderIsDeposed() {
        requestGrant(7, 5);
        world.commitOnly();
        assertNull(world.renew(7));
        world.leads = 0;
        world.turn();
        assertEquals(LeaseLoop.NOT_PRIMARY, world.answers.get(7L).refusal().getMessage());
        world.apply(1);
    }

    @Test
    void aMemberThatIsNotAboutToLeadRefusesAtOnce() {
        world.leads = 0;
        world.elected = true;
        assertNotNull(world.renew(7).refusal(), "nothing is committed in its term");

        world.elected = false;
        requestGrant(7, 5);
        world.commitOnly();
        assertNotNull(world.renew(7).refusal());
    }

    @Test
    void aNewLeaderCountsNoTimeBeforeItHasAppliedAnEntryOfItsTerm() {
        world.leads = 0;
        world.elected = true;
        world.after(1);
        world.grant(7, 5);
        world.loop.arrived(7);
        world.turn();
        assertEquals(Long.MAX_VALUE, world.remainingNs(7));
    }

    @Test
    void aLeaseWhoseTimerHasNotStartedDoesNotShowTheTimeOfItsSlotsPreviousLease() {
        world.grant(7, 5);
        world.lessor.remove(world.lessor.require(7));
        world.lessor.grant(8, 60);
        assertEquals(Long.MAX_VALUE, world.remainingNs(8));
    }
}
