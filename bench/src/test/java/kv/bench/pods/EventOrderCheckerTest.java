package kv.bench.pods;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.stream.LongStream;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;
import org.junit.jupiter.api.Test;

class EventOrderCheckerTest {

    private static final KeyValue POD = KeyValue.newBuilder()
            .setValue(ByteString.copyFrom(new byte[ObjectInventory.POD_BYTES])).build();

    @Test
    void consecutiveUpdatesPass() {
        assertDoesNotThrow(() -> watchUpToFour(updates(2, 3, 4)));
    }

    @Test
    void aMissingOrRepeatedEventFails() {
        assertEquals("a watcher got revision 4 after revision 2", fault(updates(2, 4)));
        assertEquals("a watcher got revision 3 after revision 3", fault(updates(2, 3, 3, 4)));
        assertEquals("a watcher got none of the events up to 4 after revision 3",
                fault(updates(2, 3)));
    }

    @Test
    void anEventWithoutThePreviousValueFails() {
        assertEquals("a watcher got no previous value after revision 3",
                fault(updates(2, 3).addEvents(update(4).clearPrevKv())));
    }

    @Test
    void aCancellationFails() {
        assertEquals("a watcher was cancelled (compacted at 9) after revision 4",
                fault(updates(2, 3, 4).setCanceled(true).setCompactRevision(9)));
    }

    private static Event.Builder update(long revision) {
        return Event.newBuilder().setKv(POD.toBuilder().setModRevision(revision)).setPrevKv(POD);
    }

    private static WatchResponse.Builder updates(long... revisions) {
        WatchResponse.Builder response = WatchResponse.newBuilder();
        LongStream.of(revisions).forEach(revision -> response.addEvents(update(revision)));
        return response;
    }

    private static String fault(WatchResponse.Builder response) {
        return assertThrows(IllegalStateException.class, () -> watchUpToFour(response))
                .getMessage();
    }

    private static void watchUpToFour(WatchResponse.Builder response) throws InterruptedException {
        EventOrderChecker events = new EventOrderChecker(1);
        events.onResponse(
                GrpcMethods.WATCH.parseResponse(response.build().toByteString().newInput()));
        events.awaitAndVerify(4, Duration.ZERO);
    }
}
