package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.service.ReplyStream;
import kv.store.range.Interval;
import kv.store.watch.WatchHub;
import kv.store.watch.WatchOptions;
import kv.store.watch.WatchStream;

/// A stream with one watcher of the key of the [History]. It checks that events have no gaps and
/// the right values, and that no progress response comes before the events of its revision.
final class WatchClient implements ReplyStream<WatchResponse>, AutoCloseable {

    private final BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
    private final Executor loop;
    private final WatchStream stream;
    private boolean wantsPrevs;
    private long receivedRevision;

    WatchClient(WatchHub hub, Executor loop) {
        this.loop = loop;
        stream = hub.open(this);
    }

    /// Creates the watcher, with progress notifications.
    void watchFrom(long revision) {
        receivedRevision = revision - 1;
        var options = new WatchOptions(Interval.of(History.KEY, ByteString.EMPTY), revision,
                /* puts= */ true, /* deletions= */ true, wantsPrevs, /* progress= */ true,
                /* fragment= */ false);
        CompletableFuture.runAsync(() -> stream.create(1, options), loop).join();
        assertTrue(responses.remove().getCreated());
    }

    void watchWithPrevsFrom(long revision) {
        wantsPrevs = true;
        watchFrom(revision);
    }

    void requestProgress() {
        loop.execute(stream::progress);
    }

    /// Waits for all events up to a revision.
    ///
    /// @return false if the watcher is canceled, because its history is compacted
    boolean awaitEvents(long revision) {
        while (receivedRevision < revision) {
            if (receive().getCompactRevision() > 0) {
                return false;
            }
        }
        return true;
    }

    /// Waits for the next response without events.
    void awaitProgress() {
        WatchResponse response = receive();
        while (response.getEventsCount() > 0) {
            response = receive();
        }
        assertFalse(response.getCanceled());
    }

    private WatchResponse receive() {
        WatchResponse response = assertDoesNotThrow(responses::take);
        for (Event event : response.getEventsList()) {
            receivedRevision++;
            History.assertValueAt(receivedRevision, event.getKv());
            if (wantsPrevs) {
                History.assertValueAt(receivedRevision - 1, event.getPrevKv());
            }
        }
        if (response.getEventsCount() == 0 && !response.getCanceled()) {
            assertEquals(receivedRevision, response.getHeader().getRevision(), "progress");
        }
        return response;
    }

    @Override
    public void close() {
        CompletableFuture.runAsync(stream::close, loop).join();
    }

    @Override
    public boolean ready() {
        return true;
    }

    @Override
    public void onReady(Runnable action) {
        // the client is always ready
    }

    @Override
    public void next(WatchResponse response) {
        responses.add(response);
    }

    @Override
    public void complete() {
        throw new AssertionError("the stream has ended");
    }

    @Override
    public void fail(KvException refusal) {
        throw new AssertionError(refusal);
    }
}
