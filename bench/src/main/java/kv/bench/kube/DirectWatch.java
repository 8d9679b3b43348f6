package kv.bench.kube;

import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchProgressRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.service.ClientCall;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;
import kv.bench.load.Responses;
import kv.client.call.Caller;

/// The watch that fills kube-apiserver's cache of one kind. Used by one thread at a time.
final class DirectWatch {

    private final Supplier<Caller> members;
    private final RangeRequest keys;
    private final LongConsumer changes;
    private volatile long revision;
    private Responses<WatchResponse> responses;
    private RequestSink<WatchRequest> requests;

    /// @param revision the watch reports the changes after it
    DirectWatch(Supplier<Caller> members, RangeRequest keys, long revision, LongConsumer changes) {
        this.members = members;
        this.keys = keys;
        this.revision = revision;
        this.changes = changes;
        open();
    }

    private void open() {
        responses = new Responses<>(this::receive);
        requests = members.get().services().find(WatchService.class).orElseThrow()
                .watch(ClientCall.unlimited().with(Map.of("hasleader", "true")), responses);
        requests.next(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                .setKey(keys.getKey()).setRangeEnd(keys.getRangeEnd())
                .setStartRevision(revision + 1).setPrevKv(true).setProgressNotify(true)).build());
    }

    private void receive(WatchResponse response) {
        for (Event event : response.getEventsList()) {
            revision = event.getKv().getModRevision();
            // An event that lacks the previous value is of no use, and so counts as lost.
            if (event.getType() == Event.EventType.PUT
                    && (event.hasPrevKv() || event.getKv().getVersion() == 1)) {
                changes.accept(revision);
            }
        }
    }

    /// Asks how far the watch is. Continues on another member if the stream has ended.
    void requestProgress() {
        if (responses.end().isDone()) {
            open();
        }
        requests.next(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance()).build());
    }
}
