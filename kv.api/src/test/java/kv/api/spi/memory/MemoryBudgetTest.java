package kv.api.spi.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kv.api.spi.memory.MemoryBudget.Reservation;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

    private static final int MB = 1 << 20;

    private final MemoryBudget budget = new MemoryBudget(8 * MB);
    private final List<String> granted = new ArrayList<>();

    private Reservation await(String name, long bytes) {
        Reservation reservation = budget.reservation(name.charAt(0));
        reservation.await(bytes, Runnable::run, () -> granted.add(name));
        return reservation;
    }

    @Test
    void clientsTakeTurns() {
        Reservation first = await("a1", 5 * MB);
        Reservation second = await("a2", 5 * MB);
        await("a3", 5 * MB);
        await("b1", 5 * MB);
        assertEquals(List.of("a1"), granted);
        first.close();
        second.close();
        assertEquals(List.of("a1", "a2", "b1"), granted);
    }

    @Test
    void onlySmallReservationsPassOneThatWaits() {
        await("a", 5 * MB);
        await("b", 5 * MB);
        assertFalse(budget.reservation('c').tryGrow(MB));
        for (int i = 0; i < 16; i++) {
            assertTrue(budget.reservation('c').tryGrow(MB / 16));
        }
        assertFalse(budget.reservation('c').tryGrow(MB / 16));
    }

    @Test
    void oneAboveTheLimitIsGrantedWhenLittleIsUsed() {
        budget.take(3 * MB);
        await("a", 100 * MB);
        assertTrue(budget.scarce());
        budget.release(2 * MB);
        assertEquals(List.of("a"), granted);
    }

    @Test
    void aCancelledReservationLetsTheNextOneGo() {
        await("a", 5 * MB);
        Reservation large = await("b", 5 * MB);
        Reservation next = await("c", MB);
        assertTrue(large.cancel());
        assertEquals(List.of("a", "c"), granted);
        assertFalse(next.cancel());
    }

    @Test
    void nothingPassesWhenOverdrawn() {
        assertTrue(budget.reservation('a').overdraw(8 * MB));
        assertFalse(budget.reservation('a').overdraw(5 * MB));
        budget.take(5 * MB);
        assertFalse(budget.reservation('b').tryGrow(10_000));
    }

    @Test
    void everyByteComesBack() {
        var random = new Random(1);
        List<Reservation> all = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            all.add(budget.reservation(i % 5));
        }
        for (int step = 0; step < 20_000; step++) {
            Reservation one = all.get(random.nextInt(all.size()));
            long bytes = 1L << random.nextInt(10, 25);
            switch (random.nextInt(4)) {
                case 0 -> one.tryGrow(bytes);
                case 1 -> one.await(bytes, Runnable::run, () -> { });
                case 2 -> one.resize(one.bytes() / 2);
                default -> one.close();
            }
            assertEquals(all.stream().mapToLong(Reservation::bytes).sum(), budget.usedBytes());
            assertFalse(budget.overdrawn());
        }
        all.forEach(Reservation::close);
        assertEquals(0, budget.usedBytes());
        assertEquals(0, budget.waiting());
    }
}
