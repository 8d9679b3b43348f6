package kv.bench.pods;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.bench.load.ToleratedErrors;

/// Watches all keys with their previous values, as a Kubernetes API server does for its cache. If
/// the stream ends, the watch resumes on a new stream. Runs on the connections' event loop.
final class ApiServerWatch extends ClientCall.Listener<ValueSkippingParser.Changes> {

    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);
    private static final long REOPEN_DELAY_MS = 100;

    private final ApiServerConnections connections;
    private final int apiServerIndex;
    private final EventOrderChecker checker;
    private final ToleratedErrors errors = new ToleratedErrors("an API server's watch stream");
    private ClientCall<MessageLite, ValueSkippingParser.Changes> call;
    private volatile boolean closed;

    /// Starts to watch the changes after a revision.
    ApiServerWatch(ApiServerConnections connections, int apiServerIndex, long revision) {
        this.connections = connections;
        this.apiServerIndex = apiServerIndex;
        this.checker = new EventOrderChecker(revision);
        connections.loop().execute(this::open);
    }

    private void open() {
        if (closed) {
            return;
        }
        call = connections.forWatch(apiServerIndex).newCall(GrpcMethods.WATCH, CallOptions.DEFAULT);
        call.start(this, new Metadata());
        call.request(Integer.MAX_VALUE);
        call.sendMessage(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                .setKey(ALL_KEYS).setRangeEnd(ALL_KEYS).setPrevKv(true)
                .setStartRevision(checker.lastRevision() + 1)).build());
    }

    @Override
    public void onMessage(ValueSkippingParser.Changes changes) {
        checker.onResponse(changes);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        if (!closed) {
            errors.report(status.asException().getMessage()
                    + (status.getCause() == null ? "" : ": " + status.getCause())
                    + "; it resumes after revision " + checker.lastRevision());
            connections.loop().schedule(this::open, REOPEN_DELAY_MS, TimeUnit.MILLISECONDS);
        }
    }

    EventOrderChecker checker() {
        return checker;
    }

    void close() {
        connections.loop().execute(() -> {
            closed = true;
            call.cancel("the load has ended", null);
        });
    }
}
