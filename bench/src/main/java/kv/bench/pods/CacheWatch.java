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

/// Watches all keys with their previous values, as a Kubernetes API server does for its cache. If
/// the stream ends, the watch resumes on a new stream. Runs on the connections' event loop.
final class CacheWatch extends ClientCall.Listener<Skim.Changes> {

    private static final ByteString EVERYTHING = ByteString.copyFrom(new byte[1]);
    private static final long REOPEN_MS = 100;

    private final Connections connections;
    private final int apiServer;
    private final Sequence events;
    private ClientCall<MessageLite, Skim.Changes> call;
    private volatile boolean closed;

    /// Starts to watch the changes after a revision.
    CacheWatch(Connections connections, int apiServer, long revision) {
        this.connections = connections;
        this.apiServer = apiServer;
        this.events = new Sequence(revision);
        connections.loop().execute(this::open);
    }

    private void open() {
        if (closed) {
            return;
        }
        call = connections.forWatch(apiServer).newCall(Rpc.WATCH, CallOptions.DEFAULT);
        call.start(this, new Metadata());
        call.request(Integer.MAX_VALUE);
        call.sendMessage(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest.newBuilder()
                .setKey(EVERYTHING).setRangeEnd(EVERYTHING).setPrevKv(true)
                .setStartRevision(events.revision() + 1)).build());
    }

    @Override
    public void onMessage(Skim.Changes changes) {
        events.add(changes);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        if (!closed) {
            connections.loop().schedule(this::open, REOPEN_MS, TimeUnit.MILLISECONDS);
        }
    }

    Sequence events() {
        return events;
    }

    void close() {
        connections.loop().execute(() -> {
            closed = true;
            call.cancel("the load has ended", null);
        });
    }
}
