package kv.store.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryPlanTest {

    private static final long MB = 1 << 20;

    private static MemoryPlan plan(long megabytes) {
        long heap = megabytes < 320 ? megabytes * 44 / 100 : Math.min(megabytes / 2, 32 << 10);
        return new MemoryPlan(megabytes * MB, heap * MB, 64);
    }

    private static long sum(MemoryPlan plan, Predicate<MemoryShare> shares) {
        return Arrays.stream(MemoryShare.values()).filter(shares).mapToLong(plan::bytes).sum();
    }

    @ParameterizedTest
    @ValueSource(longs = {256, 300, 512, 1024, 2048, 16 << 10, 1 << 20})
    void theSharesLeaveATenthOfTheMemory(long megabytes) {
        MemoryPlan plan = plan(megabytes);
        assertEquals(plan.heapBytes(), sum(plan, MemoryShare::inHeap));
        assertTrue(sum(plan, share -> true) <= plan.totalBytes() * 0.9);
        assertTrue(Arrays.stream(MemoryShare.values()).allMatch(share -> plan.bytes(share) >= MB));
    }

    @Test
    void plansOnlyTheHeapThatFitsIntoTheLimit() {
        assertEquals(new MemoryPlan(512L << 20, 384L << 20, 2),
                MemoryPlan.withHeapCapped(512L << 20, 11L << 30, 2));
        assertEquals(256L << 20, MemoryPlan.withHeapCapped(512L << 20, 256L << 20, 2).heapBytes());
    }

    @Test
    void threadsFollowTheMemoryAndTheProcessors() {
        assertEquals(2, plan(256).threadCount());
        assertEquals(64, plan(1 << 20).threadCount());
        assertEquals(2, plan(256).eventLoopCount(8));
        assertEquals(8, plan(1 << 20).eventLoopCount(8));
    }

    @Test
    void largeMachinesAllowALargeCache() {
        assertTrue(plan(16 << 10).bytes(MemoryShare.ENGINE_CACHE) > 1024 * MB);
    }

    @Test
    void aLimitKeepsTheHeapOnlyIfItFits() {
        assertEquals(plan(512), plan(4096).limitedTo(512 * MB));
        assertEquals(2048 * MB, plan(4096).limitedTo(3000 * MB).heapBytes());
        assertEquals(plan(4096), plan(4096).limitedTo(Long.MAX_VALUE));
    }

    @Test
    void membersDoNotShareTheirBudgets() {
        var one = new MemberMemory(plan(256));
        long all = one.plannedBytes(MemoryShare.RESPONSES);
        assertTrue(one.clientMemory().responses().tryTake(all));
        assertFalse(one.budget(MemoryShare.RESPONSES).tryTake(1));
        one.addUsageMeter(MemoryShare.RESPONSES, () -> 7);

        assertEquals(all + 7, one.usedBytes(MemoryShare.RESPONSES));
        assertEquals(0, new MemberMemory(one.plan()).usedBytes(MemoryShare.RESPONSES));
    }

    @Test
    void watchersGainWhatTheDataLoses() {
        var standard = new MemoryPlan(2_000_000_000, 1_000_000_000, 1);
        MemoryPlan changed = standard.withWatcherPercent(12).limitedTo(1_900_000_000);
        assertEquals(120_000_000, changed.bytes(MemoryShare.WATCHERS));
        assertEquals(standard.bytes(MemoryShare.DATA) - 100_000_000,
                changed.bytes(MemoryShare.DATA));
        assertEquals(1024L << 20, MemoryPlan.heapBytesForData(500L << 20, 2));
        assertEquals(1280L << 20, MemoryPlan.heapBytesForData(500L << 20, 12));
    }
}
