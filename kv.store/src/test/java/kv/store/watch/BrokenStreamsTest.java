package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import kv.api.StatusCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A stream ends or fails while one of its responses is sent.
class BrokenStreamsTest {

    private final WatchedStore world = new WatchedStore();
    private final WatchHub hub = world.hub();
    private final TestClient client = new TestClient();
    private final WatchStream stream = hub.open(client);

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

    @Test
    void aStreamThatEndsOnTheEventsBeforeACreationLeavesNothing() {
        stream.create(1, TestClient.all());
        world.put("a", "1");
        client.meanwhile = stream::close;
        stream.create(2, TestClient.all());
        assertEquals(0, world.store.watch().counts().watchers());
    }

    /// With start revision 2 the watchers catch up, with 3 they are synced.
    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void aFailureDoesNotSendOtherClientsForeignKeys(long start) {
        world.put("earlier", "1");
        TestClient other = new TestClient();
        WatchStream others = hub.open(other);
        others.create(1, TestClient.options("a", "", start));
        others.create(2, TestClient.options("b", "", start));
        stream.create(1, TestClient.options("b", "", start));
        client.meanwhile = () -> {
            throw new IllegalStateException("no buffer");
        };
        world.apply(txn -> {
            txn.put(WatchedStore.put("a", "1", 0));
            txn.put(WatchedStore.put("b", "1", 0));
        });
        world.publish();
        assertThrows(IllegalStateException.class, world::run);
        assertEquals(StatusCode.UNAVAILABLE, client.failure.status());
        world.run();
        assertEquals(List.of("b@3"), other.events(2));
        world.put("b", "2");
        world.run();
        assertEquals(List.of("a@3"), other.events(1));
        assertEquals(List.of("b@3", "b@4"), other.events(2));
    }
}
