package kv.bench.cores;

import com.google.protobuf.ByteString;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ClientCall;
import kv.api.service.KvService;
import kv.api.service.WatchService;
import kv.bench.load.Clients;
import kv.bench.load.ResponseForwarder;

/// A key that is written once, after a long history of other keys.
final class QuietKey {

    static final ByteString KEY = ByteString.copyFromUtf8("quiet");

    private QuietKey() {
    }

    static void put(Clients writer) {
        writer.caller(0).ask(
                KvService.class, KvService::put, PutRequest.newBuilder().setKey(KEY).build());
    }

    /// Watches the key from the first revision until its event arrives.
    static CompletableFuture<Void> catchUp(WatchService service) {
        ClientCall call = ClientCall.unlimited();
        CompletableFuture<Void> event = new CompletableFuture<>();
        var responses = new ResponseForwarder<WatchResponse>(response -> {
            if (response.getEventsCount() > 0) {
                event.complete(null);
            } else if (response.getCanceled()) {
                event.completeExceptionally(new IllegalStateException("canceled: " + response));
            }
        });
        responses.end().whenComplete((_, failure) -> event.completeExceptionally(
                new IllegalStateException("a watch has ended without its event", failure)));
        service.watch(call, responses).next(WatchRequest.newBuilder().setCreateRequest(
                WatchCreateRequest.newBuilder().setKey(KEY).setStartRevision(1)).build());
        return event.orTimeout(5, TimeUnit.MINUTES).whenComplete((_, _) -> call.cancel());
    }
}
