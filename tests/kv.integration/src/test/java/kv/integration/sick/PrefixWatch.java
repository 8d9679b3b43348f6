package kv.integration.sick;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.harness.Await;
import kv.harness.RpcClient;

/// A watch of a key prefix on a separate gRPC stream, which ends with its client. Thread-safe.
final class PrefixWatch {

    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private volatile boolean created;
    private volatile String endReason;

    /// Waits until the member has created the watch.
    ///
    /// @param prefix the key prefix to watch, which must end with a slash
    PrefixWatch(RpcClient rpc, String prefix) throws IOException {
        StreamObserver<WatchRequest> requests = rpc.stream(
                "etcdserverpb.Watch/Watch", new Responses(), WatchResponse.getDefaultInstance());
        requests.onNext(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix.replaceFirst("/$", "0")))).build());
        Await.until("the watch is created", () -> created || hasEnded());
        if (!created) {
            throw new IOException("the watch was not created: " + endReason);
        }
    }

    /// The keys of the events so far.
    Set<String> keys() {
        return Set.copyOf(keys);
    }

    boolean hasEnded() {
        return endReason != null;
    }

    /// A trial only counts the ended watches, so the reason goes to the test's output.
    private void onEnd(String reason) {
        System.out.println("a watch has ended: " + reason);
        endReason = reason;
    }

    private final class Responses implements StreamObserver<WatchResponse> {

        @Override
        public void onNext(WatchResponse response) {
            response.getEventsList().forEach(
                    event -> keys.add(event.getKv().getKey().toStringUtf8()));
            created |= response.getCreated();
            if (response.getCanceled()) {
                onEnd("canceled: " + response.getCancelReason());
            }
        }

        @Override
        public void onError(Throwable error) {
            onEnd(error.toString());
        }

        @Override
        public void onCompleted() {
            onEnd("completed by the member");
        }
    }
}
