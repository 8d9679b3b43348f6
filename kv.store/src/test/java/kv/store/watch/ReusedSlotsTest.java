package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/// A new watcher gets the slot of a canceled one, but nothing that was meant for that one.
class ReusedSlotsTest {

    private final WatchedStore world = new WatchedStore();
    private final WatchHub hub = world.hub();
    private final TestClient client = new TestClient();
    private final WatchStream stream = hub.open(client);

    @Test
    void theOldWatcherCannotChangeTheNewOne() {
        stream.create(1, TestClient.all());
        Watcher old = hub.table().at(0);
        stream.cancel(1);
        stream.create(1, TestClient.all());
        assertEquals(1, hub.table().end());
        assertEquals(Watcher.State.GONE, old.state());
        old.skipTo(100);
        old.set(Watcher.Flag.PUTS, false);
        old.enter(Watcher.State.CANCELED);
        world.put("a", "1");
        world.run();
        assertEquals(List.of("a@2"), client.events(1));
        assertEquals(Watcher.State.SYNCED, hub.table().at(0).state());
    }

    @Test
    void aReadForTheOldWatcherDoesNotAdvanceTheNewOne() {
        world.put("a", "1");
        world.put("b", "1");
        world.settle();
        stream.create(9, TestClient.options("other", "", 0));
        stream.create(1, TestClient.options("a", "", 2));
        while (world.readTasks.isEmpty()) {
            world.loopTasks.remove().run();
        }
        stream.cancel(1);
        stream.create(1, TestClient.options("b", "", 2));
        world.run();
        assertEquals(List.of("b@3"), client.events(1));
    }

    @Test
    void droppedEventsOfTheOldWatcherDoNotSetTheNewOneBack() {
        stream.create(1, TestClient.all());
        client.listen(0);
        world.put("a", "1");
        world.run();
        stream.cancel(1);
        stream.create(1, TestClient.all());
        world.pass(1_500);
        client.listen(Integer.MAX_VALUE);
        world.put("a", "2");
        world.run();
        assertEquals(List.of("a@3"), client.events(1));
    }
}
