package kv.bench.load;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ClientCall;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;

/// A watch stream whose watchers must last until the end of a measurement. Used by one thread.
public final class LastingWatch {

    private static final long CREATE_TIMEOUT_MINUTES = 5;

    private final CompletableFuture<Void> created = new CompletableFuture<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final AtomicInteger uncreatedCount;

    private LastingWatch(int watcherCount) {
        uncreatedCount = new AtomicInteger(watcherCount);
    }

    /// Opens a stream, and waits until its watchers are created.
    ///
    /// @param receiver takes each response, on the event loop of the stream's connection
    public static LastingWatch open(WatchService service, List<WatchCreateRequest> watchers,
            Consumer<WatchResponse> receiver) {
        LastingWatch watch = new LastingWatch(watchers.size());
        RequestSink<WatchRequest> requests = service.watch(ClientCall.unlimited(),
                new ResponseForwarder<>(receiver.andThen(watch::onResponse), watch.end));
        watchers.forEach(watcher ->
                requests.next(WatchRequest.newBuilder().setCreateRequest(watcher).build()));
        CompletableFuture.anyOf(watch.created, watch.end)
                .orTimeout(CREATE_TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
        watch.requireOpen();
        return watch;
    }

    private void onResponse(WatchResponse response) {
        if (response.getCanceled()) {
            end.completeExceptionally(new IllegalStateException(
                    "a watcher was cancelled: " + response.getCancelReason()));
        } else if (response.getCreated() && uncreatedCount.decrementAndGet() == 0) {
            created.complete(null);
        }
    }

    /// Fails with the reason if the stream has ended, or if a watcher was cancelled.
    public void requireOpen() {
        if (end.isDone()) {
            end.join();
            throw new IllegalStateException("the server has ended a watch stream");
        }
    }
}
