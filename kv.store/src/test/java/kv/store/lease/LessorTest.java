package kv.store.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kv.api.KvException;
import kv.store.index.KeyIndex;
import kv.store.schema.LeaseRow;
import org.junit.jupiter.api.Test;

class LessorTest {

    private final Lessor lessor = new Lessor(2);

    @Test
    void grantsAndRevocationsAreReportedAndCounted() {
        List<String> told = new ArrayList<>();
        lessor.listen(new LeaseListener() {
            @Override
            public void granted(Lease lease) {
                told.add("granted " + lease.id() + " " + lessor.find(lease.id()).isPresent());
            }

            @Override
            public void revoked(Lease lease) {
                told.add("revoked " + lease.id() + " " + lessor.find(lease.id()).isPresent());
            }
        });
        lessor.grant(7, 60);
        assertThrows(KvException.class, () -> lessor.grant(7, 60));
        lessor.remove(lessor.require(7));
        assertEquals(List.of("granted 7 true", "revoked 7 false"), told);
        assertEquals(1, lessor.grantedTotal());
        assertEquals(1, lessor.revokedTotal());
    }

    @Test
    void aStoredLeaseHasAtLeastTheMinimumTtl() {
        assertEquals(2, restored(new LeaseRow(7, 1, 0)).require(7).grantedTtlSeconds());
    }

    @Test
    void agreesWithAMapAndReusesSlots() {
        Random random = new Random(1);
        Map<Long, LeaseRow> model = new HashMap<>();
        int most = 0;
        for (int step = 0; step < 50_000; step++) {
            long id = (long) random.nextInt(-2_000, 2_000) << random.nextInt(2) * 40 | 1;
            assertEquals(model.get(id), lessor.find(id).map(Lease::row).orElse(null));
            if (!model.containsKey(id)) {
                model.put(id, new LeaseRow(id, 2 + step, 0));
                most = Math.max(most, model.size());
                assertTrue(lessor.grant(id, 2 + step).slot() < most);
            } else if (random.nextBoolean()) {
                model.put(id, new LeaseRow(id, model.get(id).ttlSeconds(), step));
                assertEquals(model.get(id), lessor.checkpoint(lessor.require(id), step));
            } else {
                model.remove(id);
                lessor.remove(lessor.require(id));
            }
        }
        assertEquals(model.size(), lessor.count());
        assertEquals(model, lessor.all().collect(Collectors.toMap(Lease::id, Lease::row)));
    }

    @Test
    void serialNumbersOfASlotGrowAcrossASnapshot() {
        Lease first = lessor.grant(7, 60);
        lessor.replaceBy(restored(new LeaseRow(8, 60, 0)));
        Lease second = lessor.require(8);
        lessor.remove(second);
        Lease third = lessor.grant(7, 60);
        assertEquals(List.of(0, 0, 0), List.of(first.slot(), second.slot(), third.slot()));
        assertTrue(first.serial() < second.serial() && second.serial() < third.serial());
    }

    @Test
    void theMemoryOfRevokedLeasesIsFreeAgain() {
        long emptyBytes = lessor.footprint().worstCaseBytes();
        List<Lease> leaked = LongStream.range(1, 10_000).mapToObj(id -> lessor.grant(id, 60))
                .toList();
        Lease newest = lessor.grant(10_000, 60);
        leaked.forEach(lessor::remove);
        assertEquals(emptyBytes + 1024 * Lessor.LEASE_BYTES, lessor.footprint().worstCaseBytes());
        assertEquals(List.of(newest), lessor.all().toList());
        lessor.remove(newest);
        assertEquals(emptyBytes, lessor.footprint().worstCaseBytes());
    }

    private static Lessor restored(LeaseRow row) {
        LeaseTable table = new LeaseTable();
        table.restore(row);
        return new Lessor(2, table, new KeyIndex(), 0);
    }
}
