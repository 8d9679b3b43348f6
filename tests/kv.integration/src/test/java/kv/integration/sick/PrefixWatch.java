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
    private volatile boolean ended;

    /// Waits until the member has created the watch.
    ///
    /// @param prefix the key prefix to watch, which must end with a slash
    PrefixWatch(RpcClient rpc, String prefix) throws IOException {
        StreamObserver<WatchRequest> requests = rpc.stream(
                "etcdserverpb.Watch/Watch", new Responses(), WatchResponse.getDefaultInstance());
        requests.onNext(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix.replaceFirst("/$", "0")))).build());
        Await.until("the watch is created", () -> created);
    }

    /// The keys of the events so far.
    Set<String> keys() {
        return Set.copyOf(keys);
    }

    boolean hasEnded() {
        return ended;
    }

    private final class Responses implements StreamObserver<WatchResponse> {

        @Override
        public void onNext(WatchResponse response) {
            response.getEventsList().forEach(
                    event -> keys.add(event.getKv().getKey().toStringUtf8()));
            created |= response.getCreated();
            ended |= response.getCanceled();
        }

        @Override
        public void onError(Throwable error) {
            ended = true;
        }

        @Override
        public void onCompleted() {
            ended = true;
        }
    }
}
