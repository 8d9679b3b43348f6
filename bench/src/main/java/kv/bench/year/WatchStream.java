package kv.bench.year;

import com.google.protobuf.ByteString;
import java.util.function.Predicate;
import kv.api.pb.etcdserverpb.WatchCancelRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.mvccpb.Event;
import kv.api.service.ClientCall;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;
import kv.client.call.PulledStream;

/// A watch stream with one watcher at a time. Each method fails with the error of the stream, if
/// the stream has ended.
final class WatchStream {

    private final PulledStream<WatchResponse> responses = new PulledStream<>();
    private final RequestSink<WatchRequest> requests;
    private long watchId;

    WatchStream(WatchService service, ClientCall call) {
        requests = service.watch(call, responses);
    }

    void createWatcher(ByteString key) throws InterruptedException {
        requests.next(WatchRequest.newBuilder().setCreateRequest(
                WatchCreateRequest.newBuilder().setKey(key).setPrevKv(true)).build());
        watchId = await(response -> response.getCreated() && !response.getCanceled()).getWatchId();
    }

    void awaitEvent(Event.EventType type) throws InterruptedException {
        await(response ->
                response.getEventsList().stream().anyMatch(event -> event.getType() == type));
    }

    void cancelWatcher() throws InterruptedException {
        requests.next(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(watchId)).build());
        await(WatchResponse::getCanceled);
    }

    private WatchResponse await(Predicate<WatchResponse> expected) throws InterruptedException {
        while (responses.await(Polling.TIMEOUT)) {
            WatchResponse response = responses.take()
                    .orElseThrow(() -> new IllegalStateException("a watch stream has ended"));
            if (expected.test(response)) {
                return response;
            }
            if (response.getCanceled()) {
                throw new IllegalStateException(
                        "a watcher was cancelled: " + response.getCancelReason());
            }
        }
        throw new IllegalStateException("timed out waiting for a response on a watch stream");
    }
}
