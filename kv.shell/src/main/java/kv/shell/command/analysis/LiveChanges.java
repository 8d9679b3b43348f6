package kv.shell.command.analysis;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.client.keys.KeyRange;
import kv.shell.session.CommandFailure;
import kv.shell.session.Connection;
import kv.shell.session.ExitCode;
import kv.shell.session.Pauses;
import kv.shell.session.WatchSession;

/// Watches the changes of many keys for some time or until Ctrl-C.
final class LiveChanges implements AutoCloseable {

    private static final Duration LOOK = Duration.ofMillis(10);

    private final Pauses pauses;
    private final WatchSession session;

    /// Starts to watch.
    ///
    /// @param prefix the beginning of the keys
    /// @param changes receives the changes on the connection's thread
    LiveChanges(Connection connection, ByteString prefix, Consumer<List<Event>> changes) {
        pauses = new Pauses(connection);
        session = new WatchSession(connection, new Listener(changes));
        RangeRequest range = KeyRange.prefix(prefix).request().build();
        session.watch(WatchCreateRequest.newBuilder()
                .setKey(range.getKey()).setRangeEnd(range.getRangeEnd()).build());
        Thread.startVirtualThread(() -> {
            try {
                session.await();
                pauses.end();
            } catch (RuntimeException e) {
                pauses.fail(e);
            }
        });
    }

    /// Waits for the server's first response, or for Ctrl-C. Silence must not pass for a time
    /// without changes.
    void awaitStart(Duration limit) {
        long startNs = System.nanoTime();
        do {
            if (System.nanoTime() - startNs > limit.toNanos()) {
                throw new CommandFailure(ExitCode.ERROR, "context deadline exceeded");
            }
        } while (!session.served() && pauses.await(LOOK));
    }

    /// Lets changes arrive for some time.
    ///
    /// @return whether more can arrive; false after Ctrl-C
    boolean await(Duration time) {
        return pauses.await(time);
    }

    @Override
    public void close() {
        session.close();
        pauses.close();
    }

    /// Passes changes on.
    private record Listener(Consumer<List<Event>> changes) implements WatchSession.Listener {

        @Override
        public void events(WatchResponse answer) {
            changes.accept(answer.getEventsList());
        }

        @Override
        public void progress(WatchResponse answer) {
            // A progress notification contains no changes.
        }

        @Override
        public void canceled(WatchResponse answer) {
            throw new CommandFailure(ExitCode.INTERRUPTED,
                    "the server has ended the watch: " + answer.getCancelReason());
        }
    }
}
