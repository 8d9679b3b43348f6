package kv.integration.wire;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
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

    /// Continues to watch after a restart of the server.
    public synchronized void goOn(RpcClient rpc) {
        long next = changes.isEmpty() ? 1 : changes.getLast().revision() + 1;
        StreamObserver<WatchRequest> requests = rpc.stream("etcdserverpb.Watch/Watch",
                new Answers(++lives), WatchResponse.getDefaultInstance());
        requests.onNext(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(FROM).setRangeEnd(TO).setStartRevision(next))
                .build());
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
        }
        for (Event event : answer.getEventsList()) {
            boolean gone = event.getType() == Event.EventType.DELETE;
            changes.add(new Change(event.getKv().getModRevision(),
                    event.getKv().getKey().toStringUtf8(), gone ? Optional.empty()
                            : Optional.of(event.getKv().getValue().toStringUtf8())));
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
        public void onError(Throwable killed) {
            // The watcher continues after the next start of the server.
        }

        @Override
        public void onCompleted() {
            // The watcher continues after the next start of the server.
        }
    }
}
