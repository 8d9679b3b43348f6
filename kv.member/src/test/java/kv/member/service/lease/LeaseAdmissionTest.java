package kv.member.service.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import kv.api.KvException;
import kv.api.spi.memory.Holdings;
import kv.api.spi.memory.Refusals;
import kv.member.cluster.version.ReportedProgram.Capacity;
import kv.store.lease.Lease;
import kv.store.lease.Lessor;
import org.junit.jupiter.api.Test;

/// The memory for data has the size of 40,000 leases.
class LeaseAdmissionTest {

    private static final long LIMIT_BYTES = 40_000L * Lessor.LEASE_BYTES;

    private final Lessor lessor = new Lessor(1);
    private final Holdings holdings = new Holdings();
    private LeaseAdmission admission = start(holdings);
    private long keyBytes;
    private long borrowedBytes;
    private int memberCount = 1;

    private LeaseAdmission start(Holdings ofMember) {
        return new LeaseAdmission(lessor, ofMember, () -> new Capacity(LIMIT_BYTES,
                keyBytes + (long) lessor.count() * Lessor.LEASE_BYTES, borrowedBytes),
                () -> memberCount);
    }

    private Lease grant(String holder, long id) {
        admission.admit(holder);
        Lease lease = lessor.grant(id, 60);
        admission.onGrant(holder, id);
        return lease;
    }

    private int leak(String holder) {
        int before = lessor.count();
        KvException refusal = assertThrows(KvException.class, () -> {
            while (lessor.count() < 40_000) {
                grant(holder, lessor.grantedTotal() + 1);
            }
        });
        assertTrue(refusal.getMessage().contains("too many leases"), refusal::getMessage);
        return lessor.count() - before;
    }

    @Test
    void aClientWithManyShortLeasesWorksBesideALeak() {
        assertEquals(27_000, leak("a"));
        for (int i = 0; i < 5_000; i++) {
            lessor.remove(grant("b", -1));
        }
        assertEquals(0, leak("a"));
        assertEquals(new Refusals.Batch(2, Optional.of("a")), holdings.refusals().drain());
    }

    @Test
    void aLeakLeavesRoomForTheKeyHistory() {
        keyBytes = LIMIT_BYTES / 2;
        assertEquals(12_000, leak("a"));
        grant("b", -1);
    }

    @Test
    void aLeakLeavesWhatConnectionsHaveBorrowed() {
        borrowedBytes = LIMIT_BYTES / 2;
        assertEquals(12_000, leak("a"));
    }

    @Test
    void aLeakAtThreeMembersLeavesWhatConnectionsHaveBorrowed() {
        memberCount = 3;
        keyBytes = LIMIT_BYTES / 10 * 4;
        borrowedBytes = LIMIT_BYTES / 10 * 4;
        assertThrows(KvException.class, () -> {
            for (long id = 1; id < 40_000; id++) {
                if (id % memberCount == 0) {
                    grant("a", id);
                } else {
                    lessor.grant(id, 60);
                }
            }
        });
        assertEquals(4_000, lessor.count(), 400);
    }

    @Test
    void aClientIsNotBlamedForALeakAtOtherMembers() {
        memberCount = 3;
        borrowedBytes = LIMIT_BYTES / 5;
        for (int id = 1; id <= 24_000; id++) {
            lessor.grant(id, 60);
        }
        for (int id = 1; id <= 800; id++) {
            grant("b", -id);
        }
        assertEquals(24_800, lessor.count());
    }

    @Test
    void aLeakOfConnectionsStillLeavesAClientATenthOfTheMemory() {
        borrowedBytes = LIMIT_BYTES;
        assertEquals(4_000, leak("a"), 800);
    }

    @Test
    void keysAboveFourFifthsOfTheMemoryDoNotStopAModerateHolder() {
        for (int id = 1; id <= 1_400; id++) {
            grant("b", id);
        }
        keyBytes = LIMIT_BYTES / 100 * 80;
        grant("b", -1);
    }

    @Test
    void aNearlyFullStoreStillGrantsAClientAFiftiethOfItsMemory() {
        keyBytes = LIMIT_BYTES / 10 * 9;
        assertEquals(800, leak("a"), 400);
    }

    @Test
    void theSamplesAreNotCheckedAfterEachRevocation() {
        leak("a");
        int leasesPerSample = 59;
        for (int id = 1; id <= 20 * leasesPerSample; id++) {
            long before = holdings.total();
            lessor.remove(lessor.find(id).orElseThrow());
            lessor.grant(-id, 60);
            admission.admit("b");
            assertTrue(holdings.total() == before || id % leasesPerSample == 0, "lease " + id);
        }
    }

    @Test
    void afterARestartALeakGetsAboutHalfOfTheRest() {
        leak("a");
        admission = start(new Holdings());
        assertEquals(1_500, leak("a"), 400);
    }

    @Test
    void allClientsTogetherLeaveAQuarterForKeys() {
        for (int i = 0; i < 30; i++) {
            leak("client " + i);
        }
        assertEquals(30_000, lessor.count());
    }

    @Test
    void revokedLeasesCountForNobody() {
        leak("a");
        lessor.all().forEach(lessor::remove);
        leak("b");
        assertEquals(0, holdings.roomToLeave("a", 30_000));
    }
}
