package kv.api.spi.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HoldingsTest {

    private static final long LIMIT = 1000;

    private final Holdings holdings = new Holdings();

    private long leak(String holder) {
        long before = holdings.total();
        while (holdings.admits(holder, LIMIT - holdings.total() - 1, LIMIT)) {
            holdings.add(holder, 1);
        }
        return holdings.total() - before;
    }

    @Test
    void theFirstLeakLeavesATenthAndEachFurtherLeakHalfOfTheRest() {
        assertEquals(List.of(900L, 50L, 25L), List.of(leak("a"), leak("b"), leak("c")));
    }

    @Test
    void refusalsNameWhoHeldTheMostAtTheirTime() {
        holdings.add("small", 1);
        holdings.add("large", 2);
        holdings.refusals().record();
        holdings.remove("large", 2);
        holdings.refusals().record();
        assertEquals(new Refusals.Batch(2, Optional.of("large")), holdings.refusals().drain());
        assertEquals(new Refusals.Batch(0, Optional.empty()), holdings.refusals().drain());
    }

    @Test
    void aClientThatHoldsNothingIsForgotten() {
        holdings.remove("a", leak("a"));
        holdings.refusals().record();
        assertEquals(Optional.empty(), holdings.refusals().drain().largestHolder());
    }
}
