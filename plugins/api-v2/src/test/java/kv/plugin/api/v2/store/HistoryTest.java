package kv.plugin.api.v2.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.Node;
import kv.plugin.api.v2.tree.V2Error;
import kv.plugin.api.v2.tree.V2Failure;
import kv.plugin.api.v2.tree.Value;
import org.junit.jupiter.api.Test;

class HistoryTest {

    private final History history = new History(25_000);

    private void add(long index, int valueBytes) {
        history.add(new Event(Event.Action.SET,
                Node.file("/a", Value.of("x".repeat(valueBytes)), 0, index), Optional.empty()));
    }

    private List<Long> since(long index) {
        return history.since(index, new Interest("/a", false), 0).stream().map(Event::index)
                .toList();
    }

    private void assertCleared(long index) {
        assertEquals(V2Error.EVENT_INDEX_CLEARED,
                assertThrows(V2Failure.class, () -> since(index)).error());
    }

    @Test
    void keepsAsManyLargeEventsAsFitButAlwaysTheLast() {
        for (long index = 1; index <= 5; index++) {
            add(index, 10_000);
        }
        assertEquals(List.of(4L, 5L), since(4));
        assertCleared(3);
        add(6, 30_000);
        assertEquals(List.of(6L), since(6));
        assertCleared(5);
    }

    @Test
    void hasAllItsRoomAfterARestart() {
        add(1, 20_000);
        history.restart(2);
        add(2, 10_000);
        add(3, 10_000);
        assertEquals(List.of(2L, 3L), since(2));
    }
}
