package kv.integration.wire;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.harness.Await;
import kv.harness.RpcClient;
import kv.integration.wire.History.Change;

/// The events that one watcher has received. It watches all keys with the prefix `key`. After each
/// restart of the server, the watcher continues after its last event. gRPC's threads add events;
/// one thread checks them after the server has stopped.
public final class ObservedEvents {

    private static final ByteString FROM = ByteString.copyFromUtf8("key");
    private static final ByteString TO = ByteString.copyFromUtf8("kez");

    private final List<Change> changes = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private long lives;
    /// Why the newest stream has ended; null while it is open.
    private Throwable end;

    /// Continues to watch after a restart of the server. Waits for the connection first, because a
    /// channel that pauses between two attempts to connect fails a new stream at once.
    public void goOn(RpcClient rpc) throws IOException {
        Await.until("the watcher is connected", rpc::connectNow);
        openStream(rpc);
    }

    private synchronized void openStream(RpcClient rpc) {
        end = null;
        long next = changes.isEmpty() ? 1 : changes.getLast().revision() + 1;
        StreamObserver<WatchRequest> requests = rpc.stream("etcdserverpb.Watch/Watch",
                new Answers(++lives), WatchResponse.getDefaultInstance());
        requests.onNext(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(FROM).setRangeEnd(TO).setStartRevision(next))
                .build());
    }

    /// Waits until the watcher has this many events.
    ///
    /// @throws IOException if the server does not send them, or with the stream's error as its
    ///     cause
    public void awaitEvents(int count) throws IOException {
        Await.until("a watcher with an open stream has received " + count + " changes",
                () -> hasEvents(count));
    }

    private synchronized boolean hasEvents(int count) throws IOException {
        if (changes.size() < count && end != null) {
            throw new IOException(
                    "a watch has ended after " + changes.size() + " of " + count + " changes", end);
        }
        return changes.size() >= count;
    }

    /// Number of events.
    public synchronized int size() {
        return changes.size();
    }

    /// Describes each contradiction to the history of the store.
    ///
    /// @param history all changes of these keys
    public synchronized List<String> violations(List<Change> history) {
        List<String> found = new ArrayList<>(faults);
        for (int i = 0; i < changes.size(); i++) {
            Change expected = i < history.size() ? history.get(i) : null;
            if (!changes.get(i).equals(expected)) {
                found.add("a watcher received " + changes.get(i) + ", but the store contains "
                        + expected);
                break;
            }
        }
        return found;
    }

    private synchronized void add(long life, WatchResponse answer) {
        if (life != lives) {
            return; // from a server that has been killed, too late to count
        }
        if (answer.getCanceled()) {
            faults.add("the watcher was canceled: " + answer);
            end = new IOException(faults.getLast());
        }
        for (Event event : answer.getEventsList()) {
            boolean gone = event.getType() == Event.EventType.DELETE;
            changes.add(new Change(event.getKv().getModRevision(),
                    event.getKv().getKey().toStringUtf8(), gone ? Optional.empty()
                            : Optional.of(event.getKv().getValue().toStringUtf8())));
        }
    }

    /// A fault may end a stream, so the end fails a test only if events are still awaited.
    private synchronized void onEnd(long life, Throwable cause) {
        System.out.println("stream " + life + " of a watcher has ended: " + cause);
        if (life == lives) {
            end = cause;
        }
    }

    /// Receives the responses of one server start.
    private final class Answers implements StreamObserver<WatchResponse> {

        private final long life;

        Answers(long life) {
            this.life = life;
        }

        @Override
        public void onNext(WatchResponse answer) {
            add(life, answer);
        }

        @Override
        public void onError(Throwable error) {
            onEnd(life, error);
        }

        @Override
        public void onCompleted() {
            onEnd(life, new IOException("the server has completed the stream"));
        }
    }
}
