package kv.store.range;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.memory.MemoryBudget;
import org.junit.jupiter.api.Test;

class ReadBudgetTest {

    private static final long ROW = (1 << 20) + ReadBudget.OBJECT_BYTES;

    @Test
    void rejectsAResponseAboveTheLimit() {
        ReadBudget budget = new ReadBudget(3 << 20, new MemoryBudget(1 << 30));
        budget.take(ROW);
        budget.take(ROW);
        KvException refusal = assertThrows(KvException.class, () -> budget.take(ROW));
        assertEquals(StatusCode.RESOURCE_EXHAUSTED, refusal.status());
        assertEquals("kvd: the response is larger than 3 MiB; request fewer keys, or use"
                + " RangeStream", refusal.getMessage());
    }

    @Test
    void limitsAllResponsesTogether() {
        var shared = new MemoryBudget(4 << 20);
        var first = new ReadBudget(1 << 30, shared);
        first.take(ROW);
        first.take(ROW);
        try (var second = new ReadBudget(1 << 30, shared)) {
            second.take(ROW);
            second.take(ROW);
            KvException refusal = assertThrows(KvException.class, () -> second.take(ROW));
            assertEquals(StatusCode.RESOURCE_EXHAUSTED, refusal.status());
            first.close();
            second.take(ROW);
        }
        try (var later = new ReadBudget(1 << 30, shared)) {
            later.take(ROW);
            later.take(ROW);
            later.take(ROW);
        }
    }

    /// The responses to several log entries are sent together.
    @Test
    void countsEarlierResponsesUntilTheLastIsSent() {
        var shared = new MemoryBudget(4 << 20);
        var first = new ReadBudget(1 << 30, shared);
        for (int i = 0; i < 3; i++) {
            first.take(ROW);
        }
        ReadBudget second = first.next();
        second.take(ROW);
        assertThrows(KvException.class, () -> second.take(ROW));
        second.close();

        try (var later = new ReadBudget(1 << 30, shared)) {
            for (int i = 0; i < 4; i++) {
                later.take(ROW);
            }
        }
    }
}
