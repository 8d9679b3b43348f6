package kv.integration.memory;

import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.harness.Await;
import kv.harness.RpcClient;

/// Watches prefixes of 60 bytes on one stream until the member refuses more. The watchers stay
/// until the client is closed.
final class WatcherFiller implements StreamObserver<WatchResponse> {

    private static final int BATCH_SIZE = 5000;

    private final AtomicInteger createdCount = new AtomicInteger();
    private final CompletableFuture<String> refusal = new CompletableFuture<>();

    /// @return the reason for which the member has canceled a watcher
    String fillUntilRefused(RpcClient rpc) throws IOException {
        StreamObserver<WatchRequest> requests =
                rpc.stream("etcdserverpb.Watch/Watch", this, WatchResponse.getDefaultInstance());
        while (!refusal.isDone()) {
            int first = createdCount();
            for (int i = first; i < first + BATCH_SIZE; i++) {
                String name = "%059d".formatted(i);
                requests.onNext(WatchRequest.newBuilder().setCreateRequest(
                        WatchCreateRequest.newBuilder().setKey(StoreFiller.text(name + "/"))
                                .setRangeEnd(StoreFiller.text(name + "0"))).build());
            }
            Await.until("the watchers are created or refused",
                    () -> refusal.isDone() || createdCount() == first + BATCH_SIZE);
        }
        return refusal.join();
    }

    int createdCount() {
        return createdCount.get();
    }

    @Override
    public void onNext(WatchResponse response) {
        if (response.getCanceled()) {
            refusal.complete(response.getCancelReason());
        } else if (response.getCreated()) {
            createdCount.incrementAndGet();
        }
    }

    @Override
    public void onError(Throwable error) {
        if (!refusal.completeExceptionally(error)) {
            System.out.println("the stream of the watchers has ended: " + error);
        }
    }

    @Override
    public void onCompleted() {
        refusal.complete("the stream has ended");
    }
}
