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

    @Test
    void aStreamThatEndsWhileItSendsDoesNotDisturbOthers() {
        TestClient other = new TestClient();
        hub.open(other).create(1, TestClient.all());
        stream.create(1, TestClient.all());
        stream.create(2, TestClient.all());
        stream.create(3, TestClient.options("a", "b", 0));
        client.received.clear();
        client.meanwhile = stream::close;
        world.put("a", "1");
        world.put("a", "2");
        world.run();
        assertEquals(1, client.received.size());
        assertEquals(List.of("a@2", "a@3"), other.events(1));
        assertEquals(1, world.store.watch().counts().watchers());
    }

    @Test
    void aStreamThatEndsWhileItCreatesAWatcherLeavesNothing() {
        client.meanwhile = stream::close;
        stream.create(1, TestClient.all());
        TestClient other = new TestClient();
        hub.open(other).create(1, TestClient.options("b", "", 0));
        world.put("a", "1");
        world.put("b", "1");
        world.run();
        assertEquals(List.of(), client.events(1));
        assertEquals(List.of("b@3"), other.events(1));
        assertEquals(0, world.store.watch().counts().slowWatchers());
    }
}
