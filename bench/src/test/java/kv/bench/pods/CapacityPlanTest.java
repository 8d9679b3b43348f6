package kv.bench.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class CapacityPlanTest {

    private static final long GB = 1_000_000_000;

    private final CapacityPlan plan = new CapacityPlan(20, 100_000, 300, 180, 30);

    @Test
    void twentyGigabytesAreAMillionPods() {
        assertEquals(1_000_000, plan.podCount());
    }

    @Test
    void aDiskThatIsTooSmallIsRefused() {
        plan.requireDisk(46 * GB, false);
        assertThrows(IllegalArgumentException.class, () -> plan.requireDisk(45 * GB, false));
        assertThrows(IllegalArgumentException.class, () -> plan.requireDisk(105 * GB, true));
    }

    @Test
    void fewerObjectsThanWritersAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> new CapacityPlan(20, 10, 300, 180, 30));
        assertThrows(IllegalArgumentException.class, () -> new CapacityPlan(0, 100, 300, 180, 30));
    }
}
