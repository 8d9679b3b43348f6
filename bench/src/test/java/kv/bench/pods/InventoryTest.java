package kv.bench.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

class InventoryTest {

    private static final int POD = 7;

    private final Inventory pods = Inventory.pods(100);

    @Test
    void onlyWhatAnEarlierLoadHasNotLeftIsMissing() {
        List<Integer> missing = pods.adopt(listed(5));
        assertEquals(99, missing.size());
        assertFalse(missing.contains(POD));
        assertEquals(5, pods.update(POD).getCompare(0).getModRevision());
    }

    @Test
    void aListMustHaveEachObject() {
        pods.written(POD, 5);
        pods.verify(listed(5));
        assertThrows(IllegalStateException.class, () -> pods.verify(List.of()));
    }

    @Test
    void aFailedWriteExplainsALaterRevisionButNoEarlierOne() {
        pods.written(POD, 5);
        pods.failed(POD);
        pods.verify(listed(6));
        assertThrows(IllegalStateException.class, () -> pods.verify(listed(5)));
    }

    @Test
    void aLaterWriteDoesNotHideAConflict() {
        pods.written(POD, 5);
        pods.found(POD, 6);
        pods.written(POD, 7);
        assertThrows(IllegalStateException.class, () -> pods.verify(listed(7)));
    }

    private List<Skim.Row> listed(long revision) {
        return List.of(new Skim.Row(pods.key(POD), revision, 0));
    }
}
