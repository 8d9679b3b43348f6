package kv.store.range;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.memory.MemoryBudget;
import org.junit.jupiter.api.Test;

class ReadBudgetTest {

    private static final long ROW_BYTES = (1 << 20) + ReadBudget.ROW_OVERHEAD_BYTES;

    private final MemoryBudget shared = new MemoryBudget(3 << 20);

    @Test
    void rejectsAResponseAboveTheLimit() {
        ReadBudget budget = ReadBudget.of(shared);
        budget.take(ROW_BYTES);
        budget.take(ROW_BYTES);
        KvException refusal = assertThrows(KvException.class, () -> budget.take(ROW_BYTES));
        assertEquals(StatusCode.RESOURCE_EXHAUSTED, refusal.status());
        assertEquals("kvd: the response is larger than 3 MiB; request fewer keys, or use"
                + " RangeStream", refusal.getMessage());
    }

    @Test
    void limitsResponsesThatCannotWaitTogether() {
        ReadBudget first = ReadBudget.of(shared);
        first.take(2 * ROW_BYTES);
        try (ReadBudget second = ReadBudget.of(shared); ReadBudget third = ReadBudget.of(shared)) {
            second.take(2 * ROW_BYTES);
            KvException refusal = assertThrows(KvException.class, () -> third.take(ROW_BYTES));
            assertEquals(StatusCode.RESOURCE_EXHAUSTED, refusal.status());
            first.close();
            third.take(ROW_BYTES);
        }
        assertEquals(0, shared.usedBytes());
    }

    @Test
    void countsAllButTinyResponses() {
        ReadBudget.of(shared).take(1_000);
        assertEquals(0, shared.usedBytes());
        ReadBudget.of(shared, "client", 2).take(10_000);
        assertEquals(20_000, shared.usedBytes());
    }

    @Test
    void aReadIsRepeatedWhenThereIsMemory() {
        ReadBudget first = ReadBudget.of(shared, "a", 2);
        ReadBudget second = ReadBudget.of(shared, "b", 2);
        first.take(ROW_BYTES);
        assertThrows(ReadBudget.MustWaitForMemory.class, () -> second.take(ROW_BYTES));
        List<Runnable> loop = new ArrayList<>();
        second.await(loop::add, () -> second.take(ROW_BYTES));
        assertEquals(List.of(), loop);
        first.close();
        loop.getFirst().run();
        assertEquals(2 * ROW_BYTES, shared.usedBytes());
    }
}
