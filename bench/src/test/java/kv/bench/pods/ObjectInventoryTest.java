package kv.bench.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObjectInventoryTest {

    private static final int POD = 7;

    private final ObjectInventory pods = ObjectInventory.pods(100, PodSizes.EQUAL);

    @Test
    void onlyWhatAnEarlierLoadHasNotLeftIsMissing() {
        List<Integer> missing = pods.adopt(listed(5));
        assertEquals(99, missing.size());
        assertFalse(missing.contains(POD));
        assertEquals(5, pods.updateTransaction(POD).getCompare(0).getModRevision());
    }

    @Test
    void aListMustHaveEachObject() {
        pods.onWriteAcknowledged(POD, 5);
        pods.verify(listed(5));
        assertThrows(IllegalStateException.class, () -> pods.verify(List.of()));
    }

    @Test
    void anEarlierListMayLackOnlyTheWritesAfterItsRevision() {
        pods.onWriteAcknowledged(POD, 5);
        pods.verifyAt(4, listed(3));
        pods.verifyAt(5, listed(5));
        assertThrows(IllegalStateException.class, () -> pods.verifyAt(5, listed(3)));
    }

    @Test
    void anEarlierListHasEachObjectAndNoLaterWrite() {
        pods.onWriteAcknowledged(POD, 5);
        assertThrows(IllegalStateException.class, () -> pods.verifyAt(4, listed(5)));
        assertThrows(IllegalStateException.class, () -> pods.verifyAt(4, List.of()));
    }

    @Test
    void aFailedWriteExplainsALaterRevisionButNoEarlierOne() {
        pods.onWriteAcknowledged(POD, 5);
        pods.onWriteFailure(POD);
        pods.verify(listed(6));
        assertThrows(IllegalStateException.class, () -> pods.verify(listed(5)));
    }

    @Test
    void aLaterWriteDoesNotHideAConflict() {
        pods.onWriteAcknowledged(POD, 5);
        pods.onRevisionRead(POD, 6);
        pods.onWriteAcknowledged(POD, 7);
        assertThrows(IllegalStateException.class, () -> pods.verify(listed(7)));
    }

    @Test
    void mixedPodsHaveTheSameAverageAndEachKeepsItsSize() {
        IntSummaryStatistics sizes =
                IntStream.range(0, 150_000).map(PodSizes.MIXED::bytes).summaryStatistics();
        assertEquals(ObjectInventory.POD_BYTES, sizes.getAverage(), 300);
        assertTrue(sizes.getMin() < 200 && sizes.getMax() > 900_000, sizes::toString);
        ObjectInventory mixed = ObjectInventory.pods(100, PodSizes.MIXED);
        for (int pod = 0; pod < 100; pod++) {
            int bytes = mixed.put(pod).getRequestPut().getValue().size();
            assertTrue(mixed.hasExpectedSize(
                    new ValueSkippingParser.Row(mixed.key(pod), 1, bytes)));
            assertFalse(mixed.hasExpectedSize(
                    new ValueSkippingParser.Row(mixed.key(pod), 1, bytes + 1)));
        }
    }

    private List<ValueSkippingParser.Row> listed(long revision) {
        return List.of(new ValueSkippingParser.Row(pods.key(POD), revision, 0));
    }
}
